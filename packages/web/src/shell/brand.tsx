export const Brand = () => (
  <span class="brand">
    <svg class="mark" viewBox="0 0 16 16" aria-hidden="true">
      <rect width="16" height="16" rx="4" fill="#245fd1" />
      <path
        d="M3.5 5.5l1.2 1.2 2-2.4M9 5.5h3.5M3.5 10.5l1.2 1.2 2-2.4M9 10.5h3.5"
        fill="none"
        stroke="white"
        stroke-width="1.3"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
    Rolecall
  </span>
);
