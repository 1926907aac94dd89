name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install -y rpm
      - run: npm ci
      # To release although long tests have not passed, set the repository variable ALLOW_UNTESTED to the tag.
      - run: npm run release -- "$GITHUB_REF_NAME" ${ALLOW_UNTESTED:+--allow-untested}
        env:
          ALLOW_UNTESTED: ${{ vars.ALLOW_UNTESTED == github.ref_name && 'yes' || '' }}
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: |
            dist/release
            dist/release-notes.md
          if-no-files-found: error

  # A separate job, so that no dependency runs with a token that can sign or write.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
      artifact-metadata: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      # Signs with a short-lived Sigstore certificate that names this workflow, so there is no key to keep.
      - uses: actions/attest@v4
        id: sign
        with:
          subject-path: release/*
      - run: cp "$BUNDLE" release/rolecall.sigstore.json
        env:
          BUNDLE: ${{ steps.sign.outputs.bundle-path }}
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file release-notes.md release/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
