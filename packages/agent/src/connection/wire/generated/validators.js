// Made from the zod schemas by build/generate.ts: change those, then run `npm run generate`.
"use strict";
export const toAgent = validate20;
const schema31 = {"oneOf":{"0":{"properties":{"type":0,"revision":0,"host":0,"acknowledged":0,"factsHash":0,"packagesHash":0,"detailsHash":0,"term":0,"addresses":0,"standbys":0,"heartbeatMs":0,"spreadMs":0,"time":0}},"3":{"properties":{"type":0,"id":0,"instance":0,"catalog":0,"sealed":0,"simulate":0,"unapproved":0,"applied":0,"packages":0}}}};
const func1 = Object.prototype.hasOwnProperty;
const pattern4 = new RegExp("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", "u");
const pattern5 = new RegExp("^[0-9a-f]{64}$", "u");
const pattern8 = new RegExp("^https:\\/\\/[\\w.:[\\]-]+$", "u");
const pattern10 = new RegExp("^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$", "u");
const pattern12 = new RegExp("^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$", "u");
const pattern13 = new RegExp("^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$", "u");
const pattern15 = new RegExp("^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(stage|drain|converge|undrain|job)\\/[0-9]{1,6}$", "u");
const pattern20 = new RegExp("^https?:\\/\\/[^\\s/?#][^\\s]*$", "u");
const pattern21 = new RegExp("^[a-z_][a-z0-9_-]{0,31}$", "u");

function validate20(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "welcome"){
const _errs2 = errors;
if(errors === _errs2){
if(isTable(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.revision === undefined) && (missing0 = "revision"))) || ((data.host === undefined) && (missing0 = "host"))) || ((data.acknowledged === undefined) && (missing0 = "acknowledged"))) || ((data.factsHash === undefined) && (missing0 = "factsHash"))) || ((data.heartbeatMs === undefined) && (missing0 = "heartbeatMs"))) || ((data.spreadMs === undefined) && (missing0 = "spreadMs"))) || ((data.time === undefined) && (missing0 = "time"))){
return refuse(validate20, instancePath, lacking(missing0));
}
else {
const _errs4 = errors;
for(const key0 in data){
if(!(func1.call(schema31.oneOf[0].properties, key0))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs4 === errors){
if(data.type !== undefined){
let data0 = data.type;
const _errs5 = errors;
if(typeof data0 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("welcome" !== data0){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid2 = _errs5 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.revision !== undefined){
let data1 = data.revision;
const _errs7 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
return refuse(validate20, instancePath+"/revision", texts[3]);
}
if(errors === _errs7){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 9007199254740991 || isNaN(data1)){
return refuse(validate20, instancePath+"/revision", texts[4]);
}
else {
if(data1 < 1 || isNaN(data1)){
return refuse(validate20, instancePath+"/revision", texts[5]);
}
}
}
}
var valid2 = _errs7 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.host !== undefined){
let data2 = data.host;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data2 === "string"){
if(!pattern4.test(data2)){
return refuse(validate20, instancePath+"/host", "must match pattern \""+"^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/host", texts[1]);
}
}
var valid2 = _errs9 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.acknowledged !== undefined){
let data3 = data.acknowledged;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
return refuse(validate20, instancePath+"/acknowledged", texts[3]);
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 9007199254740991 || isNaN(data3)){
return refuse(validate20, instancePath+"/acknowledged", texts[4]);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate20, instancePath+"/acknowledged", texts[6]);
}
}
}
}
var valid2 = _errs11 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.factsHash !== undefined){
let data4 = data.factsHash;
const _errs13 = errors;
const _errs14 = errors;
let valid3 = false;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data4 === "string"){
if(!pattern5.test(data4)){
vErrors = noted(vErrors, instancePath+"/factsHash", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/factsHash", texts[1]);
errors++;
}
}
var _valid0 = _errs15 === errors;
valid3 = valid3 || _valid0;
const _errs17 = errors;
if(data4 !== null){
vErrors = noted(vErrors, instancePath+"/factsHash", texts[7]);
errors++;
}
var _valid0 = _errs17 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+"/factsHash", texts[8]);
errors++;
validate20.errors = vErrors;
return false;
}
else {
errors = _errs14;
if(vErrors !== null){
if(_errs14){
vErrors.length = _errs14;
}
else {
vErrors = null;
}
}
}
var valid2 = _errs13 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.packagesHash !== undefined){
let data5 = data.packagesHash;
const _errs19 = errors;
const _errs20 = errors;
let valid4 = false;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data5 === "string"){
if(!pattern5.test(data5)){
vErrors = noted(vErrors, instancePath+"/packagesHash", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/packagesHash", texts[1]);
errors++;
}
}
var _valid1 = _errs21 === errors;
valid4 = valid4 || _valid1;
const _errs23 = errors;
if(data5 !== null){
vErrors = noted(vErrors, instancePath+"/packagesHash", texts[7]);
errors++;
}
var _valid1 = _errs23 === errors;
valid4 = valid4 || _valid1;
if(!valid4){
vErrors = noted(vErrors, instancePath+"/packagesHash", texts[8]);
errors++;
validate20.errors = vErrors;
return false;
}
else {
errors = _errs20;
if(vErrors !== null){
if(_errs20){
vErrors.length = _errs20;
}
else {
vErrors = null;
}
}
}
var valid2 = _errs19 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.detailsHash !== undefined){
let data6 = data.detailsHash;
const _errs25 = errors;
const _errs26 = errors;
let valid5 = false;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data6 === "string"){
if(!pattern5.test(data6)){
vErrors = noted(vErrors, instancePath+"/detailsHash", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/detailsHash", texts[1]);
errors++;
}
}
var _valid2 = _errs27 === errors;
valid5 = valid5 || _valid2;
const _errs29 = errors;
if(data6 !== null){
vErrors = noted(vErrors, instancePath+"/detailsHash", texts[7]);
errors++;
}
var _valid2 = _errs29 === errors;
valid5 = valid5 || _valid2;
if(!valid5){
vErrors = noted(vErrors, instancePath+"/detailsHash", texts[8]);
errors++;
validate20.errors = vErrors;
return false;
}
else {
errors = _errs26;
if(vErrors !== null){
if(_errs26){
vErrors.length = _errs26;
}
else {
vErrors = null;
}
}
}
var valid2 = _errs25 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.term !== undefined){
let data7 = data.term;
const _errs31 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
return refuse(validate20, instancePath+"/term", texts[3]);
}
if(errors === _errs31){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 9007199254740991 || isNaN(data7)){
return refuse(validate20, instancePath+"/term", texts[4]);
}
else {
if(data7 < 0 || isNaN(data7)){
return refuse(validate20, instancePath+"/term", texts[6]);
}
}
}
}
var valid2 = _errs31 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.addresses !== undefined){
let data8 = data.addresses;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data8)){
if(data8.length > 8){
return refuse(validate20, instancePath+"/addresses", texts[9]);
}
else {
var valid6 = true;
const len0 = data8.length;
for(let i0=0; i0<len0; i0++){
let data9 = data8[i0];
const _errs35 = errors;
if(errors === _errs35){
if(typeof data9 === "string"){
if(!pattern8.test(data9)){
return refuse(validate20, instancePath+"/addresses/" + i0, "must match pattern \""+"^https:\\/\\/[\\w.:[\\]-]+$"+"\"");
}
else {
if(data9.length > 300 && [...data9].length > 300){
return refuse(validate20, instancePath+"/addresses/" + i0, texts[10]);
}
}
}
else {
return refuse(validate20, instancePath+"/addresses/" + i0, texts[1]);
}
}
var valid6 = _errs35 === errors;
if(!valid6){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/addresses", texts[11]);
}
}
var valid2 = _errs33 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.standbys !== undefined){
let data10 = data.standbys;
const _errs37 = errors;
if(errors === _errs37){
if(Array.isArray(data10)){
if(data10.length > 8){
return refuse(validate20, instancePath+"/standbys", texts[9]);
}
else {
var valid7 = true;
const len1 = data10.length;
for(let i1=0; i1<len1; i1++){
let data11 = data10[i1];
const _errs39 = errors;
if(errors === _errs39){
if(typeof data11 === "string"){
if(!pattern8.test(data11)){
return refuse(validate20, instancePath+"/standbys/" + i1, "must match pattern \""+"^https:\\/\\/[\\w.:[\\]-]+$"+"\"");
}
else {
if(data11.length > 300 && [...data11].length > 300){
return refuse(validate20, instancePath+"/standbys/" + i1, texts[10]);
}
}
}
else {
return refuse(validate20, instancePath+"/standbys/" + i1, texts[1]);
}
}
var valid7 = _errs39 === errors;
if(!valid7){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/standbys", texts[11]);
}
}
var valid2 = _errs37 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.heartbeatMs !== undefined){
let data12 = data.heartbeatMs;
const _errs41 = errors;
if(!(((typeof data12 == "number") && (!(data12 % 1) && !isNaN(data12))) && (isFinite(data12)))){
return refuse(validate20, instancePath+"/heartbeatMs", texts[3]);
}
if(errors === _errs41){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 > 600000 || isNaN(data12)){
return refuse(validate20, instancePath+"/heartbeatMs", texts[12]);
}
else {
if(data12 < 1000 || isNaN(data12)){
return refuse(validate20, instancePath+"/heartbeatMs", texts[13]);
}
}
}
}
var valid2 = _errs41 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.spreadMs !== undefined){
let data13 = data.spreadMs;
const _errs43 = errors;
if(!(((typeof data13 == "number") && (!(data13 % 1) && !isNaN(data13))) && (isFinite(data13)))){
return refuse(validate20, instancePath+"/spreadMs", texts[3]);
}
if(errors === _errs43){
if((typeof data13 == "number") && (isFinite(data13))){
if(data13 > 600000 || isNaN(data13)){
return refuse(validate20, instancePath+"/spreadMs", texts[12]);
}
else {
if(data13 < 0 || isNaN(data13)){
return refuse(validate20, instancePath+"/spreadMs", texts[6]);
}
}
}
}
var valid2 = _errs43 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.time !== undefined){
let data14 = data.time;
const _errs45 = errors;
if(!((typeof data14 == "number") && (isFinite(data14)))){
return refuse(validate20, instancePath+"/time", texts[14]);
}
var valid2 = _errs45 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
var props0 = true;
}
else if(tag0 === "acknowledge"){
const _errs47 = errors;
if(errors === _errs47){
if(isTable(data)){
let missing1;
if(((data.type === undefined) && (missing1 = "type")) || ((data.seq === undefined) && (missing1 = "seq"))){
return refuse(validate20, instancePath, lacking(missing1));
}
else {
const _errs49 = errors;
for(const key1 in data){
if(!((key1 === "type") || (key1 === "seq"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs49 === errors){
if(data.type !== undefined){
let data15 = data.type;
const _errs50 = errors;
if(typeof data15 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("acknowledge" !== data15){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid9 = _errs50 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data.seq !== undefined){
let data16 = data.seq;
const _errs52 = errors;
if(!(((typeof data16 == "number") && (!(data16 % 1) && !isNaN(data16))) && (isFinite(data16)))){
return refuse(validate20, instancePath+"/seq", texts[3]);
}
if(errors === _errs52){
if((typeof data16 == "number") && (isFinite(data16))){
if(data16 > 9007199254740991 || isNaN(data16)){
return refuse(validate20, instancePath+"/seq", texts[4]);
}
else {
if(data16 < 0 || isNaN(data16)){
return refuse(validate20, instancePath+"/seq", texts[6]);
}
}
}
}
var valid9 = _errs52 === errors;
}
else {
var valid9 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "catalog"){
const _errs54 = errors;
if(errors === _errs54){
if(isTable(data)){
let missing2;
if(((data.type === undefined) && (missing2 = "type")) || ((data.content === undefined) && (missing2 = "content"))){
return refuse(validate20, instancePath, lacking(missing2));
}
else {
const _errs56 = errors;
for(const key2 in data){
if(!((key2 === "type") || (key2 === "content"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs56 === errors){
if(data.type !== undefined){
let data17 = data.type;
const _errs57 = errors;
if(typeof data17 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("catalog" !== data17){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid11 = _errs57 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data.content !== undefined){
let data18 = data.content;
const _errs59 = errors;
if(errors === _errs59){
if(typeof data18 === "string"){
if(data18.length > 32768 && [...data18].length > 32768){
return refuse(validate20, instancePath+"/content", texts[16]);
}
}
else {
return refuse(validate20, instancePath+"/content", texts[1]);
}
}
var valid11 = _errs59 === errors;
}
else {
var valid11 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "plan"){
const _errs61 = errors;
if(errors === _errs61){
if(isTable(data)){
let missing3;
if(((((((data.type === undefined) && (missing3 = "type")) || ((data.id === undefined) && (missing3 = "id"))) || ((data.instance === undefined) && (missing3 = "instance"))) || ((data.catalog === undefined) && (missing3 = "catalog"))) || ((data.sealed === undefined) && (missing3 = "sealed"))) || ((data.simulate === undefined) && (missing3 = "simulate"))){
return refuse(validate20, instancePath, lacking(missing3));
}
else {
const _errs63 = errors;
for(const key3 in data){
if(!(func1.call(schema31.oneOf[3].properties, key3))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs63 === errors){
if(data.type !== undefined){
let data19 = data.type;
const _errs64 = errors;
if(typeof data19 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("plan" !== data19){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid13 = _errs64 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.id !== undefined){
let data20 = data.id;
const _errs66 = errors;
if(errors === _errs66){
if(typeof data20 === "string"){
if(data20.length > 64 && [...data20].length > 64){
return refuse(validate20, instancePath+"/id", texts[17]);
}
else {
if(data20.length < 1){
return refuse(validate20, instancePath+"/id", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/id", texts[1]);
}
}
var valid13 = _errs66 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.instance !== undefined){
let data21 = data.instance;
const _errs68 = errors;
if(errors === _errs68){
if(typeof data21 === "string"){
if(!pattern10.test(data21)){
return refuse(validate20, instancePath+"/instance", "must match pattern \""+"^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/instance", texts[1]);
}
}
var valid13 = _errs68 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.catalog !== undefined){
let data22 = data.catalog;
const _errs70 = errors;
if(errors === _errs70){
if(typeof data22 === "string"){
if(!pattern5.test(data22)){
return refuse(validate20, instancePath+"/catalog", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/catalog", texts[1]);
}
}
var valid13 = _errs70 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.sealed !== undefined){
let data23 = data.sealed;
const _errs72 = errors;
if(errors === _errs72){
if(Array.isArray(data23)){
if(data23.length > 200){
return refuse(validate20, instancePath+"/sealed", texts[19]);
}
else {
var valid14 = true;
const len2 = data23.length;
for(let i2=0; i2<len2; i2++){
let data24 = data23[i2];
const _errs74 = errors;
if(errors === _errs74){
if(isTable(data24)){
let missing4;
if((((data24.name === undefined) && (missing4 = "name")) || ((data24.version === undefined) && (missing4 = "version"))) || ((data24.box === undefined) && (missing4 = "box"))){
return refuse(validate20, instancePath+"/sealed/" + i2, lacking(missing4));
}
else {
const _errs76 = errors;
for(const key4 in data24){
if(!(((key4 === "name") || (key4 === "version")) || (key4 === "box"))){
return refuse(validate20, instancePath+"/sealed/" + i2, texts[0]);
break;
}
}
if(_errs76 === errors){
if(data24.name !== undefined){
let data25 = data24.name;
const _errs77 = errors;
if(errors === _errs77){
if(typeof data25 === "string"){
if(!pattern12.test(data25)){
return refuse(validate20, instancePath+"/sealed/" + i2+"/name", "must match pattern \""+"^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$"+"\"");
}
else {
if(data25.length > 200 && [...data25].length > 200){
return refuse(validate20, instancePath+"/sealed/" + i2+"/name", texts[20]);
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i2+"/name", texts[1]);
}
}
var valid15 = _errs77 === errors;
}
else {
var valid15 = true;
}
if(valid15){
if(data24.version !== undefined){
let data26 = data24.version;
const _errs79 = errors;
if(!(((typeof data26 == "number") && (!(data26 % 1) && !isNaN(data26))) && (isFinite(data26)))){
return refuse(validate20, instancePath+"/sealed/" + i2+"/version", texts[3]);
}
if(errors === _errs79){
if((typeof data26 == "number") && (isFinite(data26))){
if(data26 > 9007199254740991 || isNaN(data26)){
return refuse(validate20, instancePath+"/sealed/" + i2+"/version", texts[4]);
}
else {
if(data26 < 1 || isNaN(data26)){
return refuse(validate20, instancePath+"/sealed/" + i2+"/version", texts[5]);
}
}
}
}
var valid15 = _errs79 === errors;
}
else {
var valid15 = true;
}
if(valid15){
if(data24.box !== undefined){
let data27 = data24.box;
const _errs81 = errors;
if(errors === _errs81){
if(errors === _errs81){
if(typeof data27 === "string"){
if(!pattern13.test(data27)){
return refuse(validate20, instancePath+"/sealed/" + i2+"/box", "must match pattern \""+"^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$"+"\"");
}
else {
if(data27.length > 65536 && [...data27].length > 65536){
return refuse(validate20, instancePath+"/sealed/" + i2+"/box", texts[21]);
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i2+"/box", texts[1]);
}
}
}
var valid15 = _errs81 === errors;
}
else {
var valid15 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i2, texts[15]);
}
}
var valid14 = _errs74 === errors;
if(!valid14){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/sealed", texts[11]);
}
}
var valid13 = _errs72 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.simulate !== undefined){
const _errs83 = errors;
if(typeof data.simulate !== "boolean"){
return refuse(validate20, instancePath+"/simulate", texts[22]);
}
var valid13 = _errs83 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.unapproved !== undefined){
let data29 = data.unapproved;
const _errs85 = errors;
if(typeof data29 !== "boolean"){
return refuse(validate20, instancePath+"/unapproved", texts[22]);
}
if(true !== data29){
return refuse(validate20, instancePath+"/unapproved", texts[2]);
}
var valid13 = _errs85 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.applied !== undefined){
let data30 = data.applied;
const _errs87 = errors;
if(errors === _errs87){
if(typeof data30 === "string"){
if(!pattern5.test(data30)){
return refuse(validate20, instancePath+"/applied", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/applied", texts[1]);
}
}
var valid13 = _errs87 === errors;
}
else {
var valid13 = true;
}
if(valid13){
if(data.packages !== undefined){
let data31 = data.packages;
const _errs89 = errors;
if(errors === _errs89){
if(isTable(data31)){
let missing5;
if((data31.declared === undefined) && (missing5 = "declared")){
return refuse(validate20, instancePath+"/packages", lacking(missing5));
}
else {
const _errs91 = errors;
for(const key5 in data31){
if(!((((key5 === "declared") || (key5 === "planned")) || (key5 === "exact")) || (key5 === "unknownFrom"))){
return refuse(validate20, instancePath+"/packages", texts[0]);
break;
}
}
if(_errs91 === errors){
if(data31.declared !== undefined){
let data32 = data31.declared;
const _errs92 = errors;
if(errors === _errs92){
if(Array.isArray(data32)){
if(data32.length > 1000){
return refuse(validate20, instancePath+"/packages/declared", texts[23]);
}
else {
var valid17 = true;
const len3 = data32.length;
for(let i3=0; i3<len3; i3++){
let data33 = data32[i3];
const _errs94 = errors;
if(errors === _errs94){
if(isTable(data33)){
let missing6;
if((data33.name === undefined) && (missing6 = "name")){
return refuse(validate20, instancePath+"/packages/declared/" + i3, lacking(missing6));
}
else {
const _errs96 = errors;
for(const key6 in data33){
if(!(((key6 === "name") || (key6 === "version")) || (key6 === "absent"))){
return refuse(validate20, instancePath+"/packages/declared/" + i3, texts[0]);
break;
}
}
if(_errs96 === errors){
if(data33.name !== undefined){
let data34 = data33.name;
const _errs97 = errors;
if(errors === _errs97){
if(typeof data34 === "string"){
if(data34.length > 250 && [...data34].length > 250){
return refuse(validate20, instancePath+"/packages/declared/" + i3+"/name", texts[24]);
}
}
else {
return refuse(validate20, instancePath+"/packages/declared/" + i3+"/name", texts[1]);
}
}
var valid18 = _errs97 === errors;
}
else {
var valid18 = true;
}
if(valid18){
if(data33.version !== undefined){
let data35 = data33.version;
const _errs99 = errors;
if(errors === _errs99){
if(typeof data35 === "string"){
if(data35.length > 200 && [...data35].length > 200){
return refuse(validate20, instancePath+"/packages/declared/" + i3+"/version", texts[20]);
}
}
else {
return refuse(validate20, instancePath+"/packages/declared/" + i3+"/version", texts[1]);
}
}
var valid18 = _errs99 === errors;
}
else {
var valid18 = true;
}
if(valid18){
if(data33.absent !== undefined){
let data36 = data33.absent;
const _errs101 = errors;
if(typeof data36 !== "boolean"){
return refuse(validate20, instancePath+"/packages/declared/" + i3+"/absent", texts[22]);
}
if(true !== data36){
return refuse(validate20, instancePath+"/packages/declared/" + i3+"/absent", texts[2]);
}
var valid18 = _errs101 === errors;
}
else {
var valid18 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages/declared/" + i3, texts[15]);
}
}
var valid17 = _errs94 === errors;
if(!valid17){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages/declared", texts[11]);
}
}
var valid16 = _errs92 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data31.planned !== undefined){
let data37 = data31.planned;
const _errs103 = errors;
if(errors === _errs103){
if(Array.isArray(data37)){
if(data37.length > 2500){
return refuse(validate20, instancePath+"/packages/planned", texts[25]);
}
else {
var valid19 = true;
const len4 = data37.length;
for(let i4=0; i4<len4; i4++){
let data38 = data37[i4];
const _errs105 = errors;
if(errors === _errs105){
if(typeof data38 === "string"){
if(data38.length > 500 && [...data38].length > 500){
return refuse(validate20, instancePath+"/packages/planned/" + i4, texts[26]);
}
}
else {
return refuse(validate20, instancePath+"/packages/planned/" + i4, texts[1]);
}
}
var valid19 = _errs105 === errors;
if(!valid19){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages/planned", texts[11]);
}
}
var valid16 = _errs103 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data31.exact !== undefined){
let data39 = data31.exact;
const _errs107 = errors;
if(typeof data39 !== "boolean"){
return refuse(validate20, instancePath+"/packages/exact", texts[22]);
}
if(true !== data39){
return refuse(validate20, instancePath+"/packages/exact", texts[2]);
}
var valid16 = _errs107 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data31.unknownFrom !== undefined){
let data40 = data31.unknownFrom;
const _errs109 = errors;
if(!(((typeof data40 == "number") && (!(data40 % 1) && !isNaN(data40))) && (isFinite(data40)))){
return refuse(validate20, instancePath+"/packages/unknownFrom", texts[3]);
}
if(errors === _errs109){
if((typeof data40 == "number") && (isFinite(data40))){
if(data40 > 9007199254740991 || isNaN(data40)){
return refuse(validate20, instancePath+"/packages/unknownFrom", texts[4]);
}
else {
if(data40 < 0 || isNaN(data40)){
return refuse(validate20, instancePath+"/packages/unknownFrom", texts[6]);
}
}
}
}
var valid16 = _errs109 === errors;
}
else {
var valid16 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages", texts[15]);
}
}
var valid13 = _errs89 === errors;
}
else {
var valid13 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "apply"){
const _errs111 = errors;
if(errors === _errs111){
if(isTable(data)){
let missing7;
if(((((((data.type === undefined) && (missing7 = "type")) || ((data.assignment === undefined) && (missing7 = "assignment"))) || ((data.catalog === undefined) && (missing7 = "catalog"))) || ((data.sealed === undefined) && (missing7 = "sealed"))) || ((data.term === undefined) && (missing7 = "term"))) || ((data.notAfter === undefined) && (missing7 = "notAfter"))){
return refuse(validate20, instancePath, lacking(missing7));
}
else {
const _errs113 = errors;
for(const key7 in data){
if(!(((((((key7 === "type") || (key7 === "assignment")) || (key7 === "catalog")) || (key7 === "sealed")) || (key7 === "term")) || (key7 === "notAfter")) || (key7 === "packages"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs113 === errors){
if(data.type !== undefined){
let data41 = data.type;
const _errs114 = errors;
if(typeof data41 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("apply" !== data41){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid21 = _errs114 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data.assignment !== undefined){
let data42 = data.assignment;
const _errs116 = errors;
if(errors === _errs116){
if(typeof data42 === "string"){
if(!pattern15.test(data42)){
return refuse(validate20, instancePath+"/assignment", "must match pattern \""+"^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(stage|drain|converge|undrain|job)\\/[0-9]{1,6}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/assignment", texts[1]);
}
}
var valid21 = _errs116 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data.catalog !== undefined){
let data43 = data.catalog;
const _errs118 = errors;
if(errors === _errs118){
if(typeof data43 === "string"){
if(!pattern5.test(data43)){
return refuse(validate20, instancePath+"/catalog", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/catalog", texts[1]);
}
}
var valid21 = _errs118 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data.sealed !== undefined){
let data44 = data.sealed;
const _errs120 = errors;
if(errors === _errs120){
if(Array.isArray(data44)){
if(data44.length > 200){
return refuse(validate20, instancePath+"/sealed", texts[19]);
}
else {
var valid22 = true;
const len5 = data44.length;
for(let i5=0; i5<len5; i5++){
let data45 = data44[i5];
const _errs122 = errors;
if(errors === _errs122){
if(isTable(data45)){
let missing8;
if((((data45.name === undefined) && (missing8 = "name")) || ((data45.version === undefined) && (missing8 = "version"))) || ((data45.box === undefined) && (missing8 = "box"))){
return refuse(validate20, instancePath+"/sealed/" + i5, lacking(missing8));
}
else {
const _errs124 = errors;
for(const key8 in data45){
if(!(((key8 === "name") || (key8 === "version")) || (key8 === "box"))){
return refuse(validate20, instancePath+"/sealed/" + i5, texts[0]);
break;
}
}
if(_errs124 === errors){
if(data45.name !== undefined){
let data46 = data45.name;
const _errs125 = errors;
if(errors === _errs125){
if(typeof data46 === "string"){
if(!pattern12.test(data46)){
return refuse(validate20, instancePath+"/sealed/" + i5+"/name", "must match pattern \""+"^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$"+"\"");
}
else {
if(data46.length > 200 && [...data46].length > 200){
return refuse(validate20, instancePath+"/sealed/" + i5+"/name", texts[20]);
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i5+"/name", texts[1]);
}
}
var valid23 = _errs125 === errors;
}
else {
var valid23 = true;
}
if(valid23){
if(data45.version !== undefined){
let data47 = data45.version;
const _errs127 = errors;
if(!(((typeof data47 == "number") && (!(data47 % 1) && !isNaN(data47))) && (isFinite(data47)))){
return refuse(validate20, instancePath+"/sealed/" + i5+"/version", texts[3]);
}
if(errors === _errs127){
if((typeof data47 == "number") && (isFinite(data47))){
if(data47 > 9007199254740991 || isNaN(data47)){
return refuse(validate20, instancePath+"/sealed/" + i5+"/version", texts[4]);
}
else {
if(data47 < 1 || isNaN(data47)){
return refuse(validate20, instancePath+"/sealed/" + i5+"/version", texts[5]);
}
}
}
}
var valid23 = _errs127 === errors;
}
else {
var valid23 = true;
}
if(valid23){
if(data45.box !== undefined){
let data48 = data45.box;
const _errs129 = errors;
if(errors === _errs129){
if(errors === _errs129){
if(typeof data48 === "string"){
if(!pattern13.test(data48)){
return refuse(validate20, instancePath+"/sealed/" + i5+"/box", "must match pattern \""+"^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$"+"\"");
}
else {
if(data48.length > 65536 && [...data48].length > 65536){
return refuse(validate20, instancePath+"/sealed/" + i5+"/box", texts[21]);
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i5+"/box", texts[1]);
}
}
}
var valid23 = _errs129 === errors;
}
else {
var valid23 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i5, texts[15]);
}
}
var valid22 = _errs122 === errors;
if(!valid22){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/sealed", texts[11]);
}
}
var valid21 = _errs120 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data.term !== undefined){
let data49 = data.term;
const _errs131 = errors;
if(!(((typeof data49 == "number") && (!(data49 % 1) && !isNaN(data49))) && (isFinite(data49)))){
return refuse(validate20, instancePath+"/term", texts[3]);
}
if(errors === _errs131){
if((typeof data49 == "number") && (isFinite(data49))){
if(data49 > 9007199254740991 || isNaN(data49)){
return refuse(validate20, instancePath+"/term", texts[4]);
}
else {
if(data49 < 0 || isNaN(data49)){
return refuse(validate20, instancePath+"/term", texts[6]);
}
}
}
}
var valid21 = _errs131 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data.notAfter !== undefined){
let data50 = data.notAfter;
const _errs133 = errors;
if(!((typeof data50 == "number") && (isFinite(data50)))){
return refuse(validate20, instancePath+"/notAfter", texts[14]);
}
var valid21 = _errs133 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data.packages !== undefined){
let data51 = data.packages;
const _errs135 = errors;
if(errors === _errs135){
if(isTable(data51)){
let missing9;
if((data51.declared === undefined) && (missing9 = "declared")){
return refuse(validate20, instancePath+"/packages", lacking(missing9));
}
else {
const _errs137 = errors;
for(const key9 in data51){
if(!((((key9 === "declared") || (key9 === "planned")) || (key9 === "exact")) || (key9 === "unknownFrom"))){
return refuse(validate20, instancePath+"/packages", texts[0]);
break;
}
}
if(_errs137 === errors){
if(data51.declared !== undefined){
let data52 = data51.declared;
const _errs138 = errors;
if(errors === _errs138){
if(Array.isArray(data52)){
if(data52.length > 1000){
return refuse(validate20, instancePath+"/packages/declared", texts[23]);
}
else {
var valid25 = true;
const len6 = data52.length;
for(let i6=0; i6<len6; i6++){
let data53 = data52[i6];
const _errs140 = errors;
if(errors === _errs140){
if(isTable(data53)){
let missing10;
if((data53.name === undefined) && (missing10 = "name")){
return refuse(validate20, instancePath+"/packages/declared/" + i6, lacking(missing10));
}
else {
const _errs142 = errors;
for(const key10 in data53){
if(!(((key10 === "name") || (key10 === "version")) || (key10 === "absent"))){
return refuse(validate20, instancePath+"/packages/declared/" + i6, texts[0]);
break;
}
}
if(_errs142 === errors){
if(data53.name !== undefined){
let data54 = data53.name;
const _errs143 = errors;
if(errors === _errs143){
if(typeof data54 === "string"){
if(data54.length > 250 && [...data54].length > 250){
return refuse(validate20, instancePath+"/packages/declared/" + i6+"/name", texts[24]);
}
}
else {
return refuse(validate20, instancePath+"/packages/declared/" + i6+"/name", texts[1]);
}
}
var valid26 = _errs143 === errors;
}
else {
var valid26 = true;
}
if(valid26){
if(data53.version !== undefined){
let data55 = data53.version;
const _errs145 = errors;
if(errors === _errs145){
if(typeof data55 === "string"){
if(data55.length > 200 && [...data55].length > 200){
return refuse(validate20, instancePath+"/packages/declared/" + i6+"/version", texts[20]);
}
}
else {
return refuse(validate20, instancePath+"/packages/declared/" + i6+"/version", texts[1]);
}
}
var valid26 = _errs145 === errors;
}
else {
var valid26 = true;
}
if(valid26){
if(data53.absent !== undefined){
let data56 = data53.absent;
const _errs147 = errors;
if(typeof data56 !== "boolean"){
return refuse(validate20, instancePath+"/packages/declared/" + i6+"/absent", texts[22]);
}
if(true !== data56){
return refuse(validate20, instancePath+"/packages/declared/" + i6+"/absent", texts[2]);
}
var valid26 = _errs147 === errors;
}
else {
var valid26 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages/declared/" + i6, texts[15]);
}
}
var valid25 = _errs140 === errors;
if(!valid25){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages/declared", texts[11]);
}
}
var valid24 = _errs138 === errors;
}
else {
var valid24 = true;
}
if(valid24){
if(data51.planned !== undefined){
let data57 = data51.planned;
const _errs149 = errors;
if(errors === _errs149){
if(Array.isArray(data57)){
if(data57.length > 2500){
return refuse(validate20, instancePath+"/packages/planned", texts[25]);
}
else {
var valid27 = true;
const len7 = data57.length;
for(let i7=0; i7<len7; i7++){
let data58 = data57[i7];
const _errs151 = errors;
if(errors === _errs151){
if(typeof data58 === "string"){
if(data58.length > 500 && [...data58].length > 500){
return refuse(validate20, instancePath+"/packages/planned/" + i7, texts[26]);
}
}
else {
return refuse(validate20, instancePath+"/packages/planned/" + i7, texts[1]);
}
}
var valid27 = _errs151 === errors;
if(!valid27){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages/planned", texts[11]);
}
}
var valid24 = _errs149 === errors;
}
else {
var valid24 = true;
}
if(valid24){
if(data51.exact !== undefined){
let data59 = data51.exact;
const _errs153 = errors;
if(typeof data59 !== "boolean"){
return refuse(validate20, instancePath+"/packages/exact", texts[22]);
}
if(true !== data59){
return refuse(validate20, instancePath+"/packages/exact", texts[2]);
}
var valid24 = _errs153 === errors;
}
else {
var valid24 = true;
}
if(valid24){
if(data51.unknownFrom !== undefined){
let data60 = data51.unknownFrom;
const _errs155 = errors;
if(!(((typeof data60 == "number") && (!(data60 % 1) && !isNaN(data60))) && (isFinite(data60)))){
return refuse(validate20, instancePath+"/packages/unknownFrom", texts[3]);
}
if(errors === _errs155){
if((typeof data60 == "number") && (isFinite(data60))){
if(data60 > 9007199254740991 || isNaN(data60)){
return refuse(validate20, instancePath+"/packages/unknownFrom", texts[4]);
}
else {
if(data60 < 0 || isNaN(data60)){
return refuse(validate20, instancePath+"/packages/unknownFrom", texts[6]);
}
}
}
}
var valid24 = _errs155 === errors;
}
else {
var valid24 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/packages", texts[15]);
}
}
var valid21 = _errs135 === errors;
}
else {
var valid21 = true;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "cancel"){
const _errs157 = errors;
if(errors === _errs157){
if(isTable(data)){
let missing11;
if(((data.type === undefined) && (missing11 = "type")) || ((data.assignment === undefined) && (missing11 = "assignment"))){
return refuse(validate20, instancePath, lacking(missing11));
}
else {
const _errs159 = errors;
for(const key11 in data){
if(!(((key11 === "type") || (key11 === "assignment")) || (key11 === "kill"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs159 === errors){
if(data.type !== undefined){
let data61 = data.type;
const _errs160 = errors;
if(typeof data61 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("cancel" !== data61){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid29 = _errs160 === errors;
}
else {
var valid29 = true;
}
if(valid29){
if(data.assignment !== undefined){
let data62 = data.assignment;
const _errs162 = errors;
if(errors === _errs162){
if(typeof data62 === "string"){
if(!pattern15.test(data62)){
return refuse(validate20, instancePath+"/assignment", "must match pattern \""+"^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(stage|drain|converge|undrain|job)\\/[0-9]{1,6}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/assignment", texts[1]);
}
}
var valid29 = _errs162 === errors;
}
else {
var valid29 = true;
}
if(valid29){
if(data.kill !== undefined){
const _errs164 = errors;
if(typeof data.kill !== "boolean"){
return refuse(validate20, instancePath+"/kill", texts[22]);
}
var valid29 = _errs164 === errors;
}
else {
var valid29 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "question"){
const _errs166 = errors;
if(errors === _errs166){
if(isTable(data)){
let missing12;
if(((((data.type === undefined) && (missing12 = "type")) || ((data.id === undefined) && (missing12 = "id"))) || ((data.asks === undefined) && (missing12 = "asks"))) || ((data.sealed === undefined) && (missing12 = "sealed"))){
return refuse(validate20, instancePath, lacking(missing12));
}
else {
const _errs168 = errors;
for(const key12 in data){
if(!((((key12 === "type") || (key12 === "id")) || (key12 === "asks")) || (key12 === "sealed"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs168 === errors){
if(data.type !== undefined){
let data64 = data.type;
const _errs169 = errors;
if(typeof data64 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("question" !== data64){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid31 = _errs169 === errors;
}
else {
var valid31 = true;
}
if(valid31){
if(data.id !== undefined){
let data65 = data.id;
const _errs171 = errors;
if(errors === _errs171){
if(typeof data65 === "string"){
if(data65.length > 64 && [...data65].length > 64){
return refuse(validate20, instancePath+"/id", texts[17]);
}
else {
if(data65.length < 1){
return refuse(validate20, instancePath+"/id", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/id", texts[1]);
}
}
var valid31 = _errs171 === errors;
}
else {
var valid31 = true;
}
if(valid31){
if(data.asks !== undefined){
let data66 = data.asks;
const _errs173 = errors;
if(errors === _errs173){
if(Array.isArray(data66)){
if(data66.length > 64){
return refuse(validate20, instancePath+"/asks", texts[27]);
}
else {
if(data66.length < 1){
return refuse(validate20, instancePath+"/asks", texts[28]);
}
else {
var valid32 = true;
const len8 = data66.length;
for(let i8=0; i8<len8; i8++){
let data67 = data66[i8];
const _errs175 = errors;
if(errors === _errs175){
if(isTable(data67)){
const tag1 = data67.ask;
if(typeof tag1 == "string"){
if(tag1 === "tcp"){
const _errs178 = errors;
if(errors === _errs178){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing13;
if(((data67.ask === undefined) && (missing13 = "ask")) || ((data67.port === undefined) && (missing13 = "port"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing13));
}
else {
const _errs180 = errors;
for(const key13 in data67){
if(!((((key13 === "ask") || (key13 === "host")) || (key13 === "port")) || (key13 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs180 === errors){
if(data67.ask !== undefined){
let data68 = data67.ask;
const _errs181 = errors;
if(typeof data68 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("tcp" !== data68){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid35 = _errs181 === errors;
}
else {
var valid35 = true;
}
if(valid35){
if(data67.host !== undefined){
let data69 = data67.host;
const _errs183 = errors;
if(errors === _errs183){
if(typeof data69 === "string"){
if(data69.length > 255 && [...data69].length > 255){
return refuse(validate20, instancePath+"/asks/" + i8+"/host", texts[29]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/host", texts[1]);
}
}
var valid35 = _errs183 === errors;
}
else {
var valid35 = true;
}
if(valid35){
if(data67.port !== undefined){
let data70 = data67.port;
const _errs185 = errors;
if(!(((typeof data70 == "number") && (!(data70 % 1) && !isNaN(data70))) && (isFinite(data70)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[3]);
}
if(errors === _errs185){
if((typeof data70 == "number") && (isFinite(data70))){
if(data70 > 65535 || isNaN(data70)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[30]);
}
else {
if(data70 < 1 || isNaN(data70)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[5]);
}
}
}
}
var valid35 = _errs185 === errors;
}
else {
var valid35 = true;
}
if(valid35){
let data71 = data67.timeoutMs;
const _errs187 = errors;
if(!(((typeof data71 == "number") && (!(data71 % 1) && !isNaN(data71))) && (isFinite(data71)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs187){
if((typeof data71 == "number") && (isFinite(data71))){
if(data71 > 60000 || isNaN(data71)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data71 < 100 || isNaN(data71)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid35 = _errs187 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
var props1 = true;
}
else if(tag1 === "http"){
const _errs189 = errors;
if(errors === _errs189){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing14;
if(((data67.ask === undefined) && (missing14 = "ask")) || ((data67.url === undefined) && (missing14 = "url"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing14));
}
else {
const _errs191 = errors;
for(const key14 in data67){
if(!(((key14 === "ask") || (key14 === "url")) || (key14 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs191 === errors){
if(data67.ask !== undefined){
let data72 = data67.ask;
const _errs192 = errors;
if(typeof data72 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("http" !== data72){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid37 = _errs192 === errors;
}
else {
var valid37 = true;
}
if(valid37){
if(data67.url !== undefined){
let data73 = data67.url;
const _errs194 = errors;
if(errors === _errs194){
if(typeof data73 === "string"){
if(!pattern20.test(data73)){
return refuse(validate20, instancePath+"/asks/" + i8+"/url", "must match pattern \""+"^https?:\\/\\/[^\\s/?#][^\\s]*$"+"\"");
}
else {
if(data73.length > 2048 && [...data73].length > 2048){
return refuse(validate20, instancePath+"/asks/" + i8+"/url", texts[33]);
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/url", texts[1]);
}
}
var valid37 = _errs194 === errors;
}
else {
var valid37 = true;
}
if(valid37){
let data74 = data67.timeoutMs;
const _errs196 = errors;
if(!(((typeof data74 == "number") && (!(data74 % 1) && !isNaN(data74))) && (isFinite(data74)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs196){
if((typeof data74 == "number") && (isFinite(data74))){
if(data74 > 60000 || isNaN(data74)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data74 < 100 || isNaN(data74)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid37 = _errs196 === errors;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "file"){
const _errs198 = errors;
if(errors === _errs198){
if(isTable(data67)){
let missing15;
if(((data67.ask === undefined) && (missing15 = "ask")) || ((data67.path === undefined) && (missing15 = "path"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing15));
}
else {
const _errs200 = errors;
for(const key15 in data67){
if(!(((key15 === "ask") || (key15 === "path")) || (key15 === "as"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs200 === errors){
if(data67.ask !== undefined){
let data75 = data67.ask;
const _errs201 = errors;
if(typeof data75 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("file" !== data75){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid39 = _errs201 === errors;
}
else {
var valid39 = true;
}
if(valid39){
if(data67.path !== undefined){
let data76 = data67.path;
const _errs203 = errors;
if(errors === _errs203){
if(typeof data76 === "string"){
if(data76.length > 4096 && [...data76].length > 4096){
return refuse(validate20, instancePath+"/asks/" + i8+"/path", texts[34]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/path", texts[1]);
}
}
var valid39 = _errs203 === errors;
}
else {
var valid39 = true;
}
if(valid39){
if(data67.as !== undefined){
let data77 = data67.as;
const _errs205 = errors;
if(typeof data77 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/as", texts[1]);
}
if(!((data77 === "digest") || (data77 === "bytes"))){
return refuse(validate20, instancePath+"/asks/" + i8+"/as", texts[35]);
}
var valid39 = _errs205 === errors;
}
else {
var valid39 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "unit"){
const _errs207 = errors;
if(errors === _errs207){
if(isTable(data67)){
let missing16;
if(((data67.ask === undefined) && (missing16 = "ask")) || ((data67.name === undefined) && (missing16 = "name"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing16));
}
else {
const _errs209 = errors;
for(const key16 in data67){
if(!((key16 === "ask") || (key16 === "name"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs209 === errors){
if(data67.ask !== undefined){
let data78 = data67.ask;
const _errs210 = errors;
if(typeof data78 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("unit" !== data78){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid41 = _errs210 === errors;
}
else {
var valid41 = true;
}
if(valid41){
if(data67.name !== undefined){
let data79 = data67.name;
const _errs212 = errors;
if(errors === _errs212){
if(typeof data79 === "string"){
if(data79.length > 256 && [...data79].length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[36]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[1]);
}
}
var valid41 = _errs212 === errors;
}
else {
var valid41 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "redis"){
const _errs214 = errors;
if(errors === _errs214){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing17;
if((((data67.ask === undefined) && (missing17 = "ask")) || ((data67.port === undefined) && (missing17 = "port"))) || ((data67.words === undefined) && (missing17 = "words"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing17));
}
else {
const _errs216 = errors;
for(const key17 in data67){
if(!((((((key17 === "ask") || (key17 === "host")) || (key17 === "port")) || (key17 === "words")) || (key17 === "password")) || (key17 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs216 === errors){
if(data67.ask !== undefined){
let data80 = data67.ask;
const _errs217 = errors;
if(typeof data80 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("redis" !== data80){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid43 = _errs217 === errors;
}
else {
var valid43 = true;
}
if(valid43){
if(data67.host !== undefined){
let data81 = data67.host;
const _errs219 = errors;
if(errors === _errs219){
if(typeof data81 === "string"){
if(data81.length > 255 && [...data81].length > 255){
return refuse(validate20, instancePath+"/asks/" + i8+"/host", texts[29]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/host", texts[1]);
}
}
var valid43 = _errs219 === errors;
}
else {
var valid43 = true;
}
if(valid43){
if(data67.port !== undefined){
let data82 = data67.port;
const _errs221 = errors;
if(!(((typeof data82 == "number") && (!(data82 % 1) && !isNaN(data82))) && (isFinite(data82)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[3]);
}
if(errors === _errs221){
if((typeof data82 == "number") && (isFinite(data82))){
if(data82 > 65535 || isNaN(data82)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[30]);
}
else {
if(data82 < 1 || isNaN(data82)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[5]);
}
}
}
}
var valid43 = _errs221 === errors;
}
else {
var valid43 = true;
}
if(valid43){
if(data67.words !== undefined){
let data83 = data67.words;
const _errs223 = errors;
if(errors === _errs223){
if(Array.isArray(data83)){
if(data83.length > 16){
return refuse(validate20, instancePath+"/asks/" + i8+"/words", texts[37]);
}
else {
if(data83.length < 1){
return refuse(validate20, instancePath+"/asks/" + i8+"/words", texts[28]);
}
else {
var valid44 = true;
const len9 = data83.length;
for(let i9=0; i9<len9; i9++){
let data84 = data83[i9];
const _errs225 = errors;
if(errors === _errs225){
if(typeof data84 === "string"){
if(data84.length > 1024 && [...data84].length > 1024){
return refuse(validate20, instancePath+"/asks/" + i8+"/words/" + i9, texts[38]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/words/" + i9, texts[1]);
}
}
var valid44 = _errs225 === errors;
if(!valid44){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/words", texts[11]);
}
}
var valid43 = _errs223 === errors;
}
else {
var valid43 = true;
}
if(valid43){
if(data67.password !== undefined){
let data85 = data67.password;
const _errs227 = errors;
if(errors === _errs227){
if(typeof data85 === "string"){
if(data85.length > 1024 && [...data85].length > 1024){
return refuse(validate20, instancePath+"/asks/" + i8+"/password", texts[38]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/password", texts[1]);
}
}
var valid43 = _errs227 === errors;
}
else {
var valid43 = true;
}
if(valid43){
let data86 = data67.timeoutMs;
const _errs229 = errors;
if(!(((typeof data86 == "number") && (!(data86 % 1) && !isNaN(data86))) && (isFinite(data86)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs229){
if((typeof data86 == "number") && (isFinite(data86))){
if(data86 > 60000 || isNaN(data86)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data86 < 100 || isNaN(data86)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid43 = _errs229 === errors;
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "command"){
const _errs231 = errors;
if(errors === _errs231){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing18;
if(((data67.ask === undefined) && (missing18 = "ask")) || ((data67.argv === undefined) && (missing18 = "argv"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing18));
}
else {
const _errs233 = errors;
for(const key18 in data67){
if(!(((((key18 === "ask") || (key18 === "argv")) || (key18 === "group")) || (key18 === "reads")) || (key18 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs233 === errors){
if(data67.ask !== undefined){
let data87 = data67.ask;
const _errs234 = errors;
if(typeof data87 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("command" !== data87){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid46 = _errs234 === errors;
}
else {
var valid46 = true;
}
if(valid46){
if(data67.argv !== undefined){
let data88 = data67.argv;
const _errs236 = errors;
if(errors === _errs236){
if(Array.isArray(data88)){
if(data88.length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/argv", texts[39]);
}
else {
if(data88.length < 1){
return refuse(validate20, instancePath+"/asks/" + i8+"/argv", texts[28]);
}
else {
var valid47 = true;
const len10 = data88.length;
for(let i10=0; i10<len10; i10++){
let data89 = data88[i10];
const _errs238 = errors;
if(errors === _errs238){
if(typeof data89 === "string"){
if(data89.length > 4096 && [...data89].length > 4096){
return refuse(validate20, instancePath+"/asks/" + i8+"/argv/" + i10, texts[34]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/argv/" + i10, texts[1]);
}
}
var valid47 = _errs238 === errors;
if(!valid47){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/argv", texts[11]);
}
}
var valid46 = _errs236 === errors;
}
else {
var valid46 = true;
}
if(valid46){
if(data67.group !== undefined){
let data90 = data67.group;
const _errs240 = errors;
if(errors === _errs240){
if(typeof data90 === "string"){
if(!pattern21.test(data90)){
return refuse(validate20, instancePath+"/asks/" + i8+"/group", "must match pattern \""+"^[a-z_][a-z0-9_-]{0,31}$"+"\"");
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/group", texts[1]);
}
}
var valid46 = _errs240 === errors;
}
else {
var valid46 = true;
}
if(valid46){
if(data67.reads !== undefined){
let data91 = data67.reads;
const _errs242 = errors;
if(typeof data91 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/reads", texts[1]);
}
if("everything" !== data91){
return refuse(validate20, instancePath+"/asks/" + i8+"/reads", texts[2]);
}
var valid46 = _errs242 === errors;
}
else {
var valid46 = true;
}
if(valid46){
let data92 = data67.timeoutMs;
const _errs244 = errors;
if(!(((typeof data92 == "number") && (!(data92 % 1) && !isNaN(data92))) && (isFinite(data92)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs244){
if((typeof data92 == "number") && (isFinite(data92))){
if(data92 > 60000 || isNaN(data92)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data92 < 100 || isNaN(data92)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid46 = _errs244 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "clock"){
const _errs246 = errors;
if(errors === _errs246){
if(isTable(data67)){
let missing19;
if((data67.ask === undefined) && (missing19 = "ask")){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing19));
}
else {
const _errs248 = errors;
for(const key19 in data67){
if(!(key19 === "ask")){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs248 === errors){
if(data67.ask !== undefined){
let data93 = data67.ask;
if(typeof data93 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("clock" !== data93){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "ports"){
const _errs251 = errors;
if(errors === _errs251){
if(isTable(data67)){
let missing20;
if(((data67.ask === undefined) && (missing20 = "ask")) || ((data67.ports === undefined) && (missing20 = "ports"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing20));
}
else {
const _errs253 = errors;
for(const key20 in data67){
if(!((key20 === "ask") || (key20 === "ports"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs253 === errors){
if(data67.ask !== undefined){
let data94 = data67.ask;
const _errs254 = errors;
if(typeof data94 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("ports" !== data94){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid51 = _errs254 === errors;
}
else {
var valid51 = true;
}
if(valid51){
if(data67.ports !== undefined){
let data95 = data67.ports;
const _errs256 = errors;
if(errors === _errs256){
if(Array.isArray(data95)){
if(data95.length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports", texts[39]);
}
else {
var valid52 = true;
const len11 = data95.length;
for(let i11=0; i11<len11; i11++){
let data96 = data95[i11];
const _errs258 = errors;
if(errors === _errs258){
if(isTable(data96)){
let missing21;
if(((data96.transport === undefined) && (missing21 = "transport")) || ((data96.port === undefined) && (missing21 = "port"))){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11, lacking(missing21));
}
else {
const _errs260 = errors;
for(const key21 in data96){
if(!((key21 === "transport") || (key21 === "port"))){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11, texts[0]);
break;
}
}
if(_errs260 === errors){
if(data96.transport !== undefined){
let data97 = data96.transport;
const _errs261 = errors;
if(typeof data97 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11+"/transport", texts[1]);
}
if(!((data97 === "tcp") || (data97 === "udp"))){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11+"/transport", texts[35]);
}
var valid53 = _errs261 === errors;
}
else {
var valid53 = true;
}
if(valid53){
if(data96.port !== undefined){
let data98 = data96.port;
const _errs263 = errors;
if(!(((typeof data98 == "number") && (!(data98 % 1) && !isNaN(data98))) && (isFinite(data98)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11+"/port", texts[3]);
}
if(errors === _errs263){
if((typeof data98 == "number") && (isFinite(data98))){
if(data98 > 65535 || isNaN(data98)){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11+"/port", texts[30]);
}
else {
if(data98 < 1 || isNaN(data98)){
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11+"/port", texts[5]);
}
}
}
}
var valid53 = _errs263 === errors;
}
else {
var valid53 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/ports/" + i11, texts[15]);
}
}
var valid52 = _errs258 === errors;
if(!valid52){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/ports", texts[11]);
}
}
var valid51 = _errs256 === errors;
}
else {
var valid51 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "lookup"){
const _errs265 = errors;
if(errors === _errs265){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing22;
if(((data67.ask === undefined) && (missing22 = "ask")) || ((data67.name === undefined) && (missing22 = "name"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing22));
}
else {
const _errs267 = errors;
for(const key22 in data67){
if(!(((key22 === "ask") || (key22 === "name")) || (key22 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs267 === errors){
if(data67.ask !== undefined){
let data99 = data67.ask;
const _errs268 = errors;
if(typeof data99 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("lookup" !== data99){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid55 = _errs268 === errors;
}
else {
var valid55 = true;
}
if(valid55){
if(data67.name !== undefined){
let data100 = data67.name;
const _errs270 = errors;
if(errors === _errs270){
if(typeof data100 === "string"){
if(data100.length > 253 && [...data100].length > 253){
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[40]);
}
else {
if(data100.length < 1){
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[1]);
}
}
var valid55 = _errs270 === errors;
}
else {
var valid55 = true;
}
if(valid55){
let data101 = data67.timeoutMs;
const _errs272 = errors;
if(!(((typeof data101 == "number") && (!(data101 % 1) && !isNaN(data101))) && (isFinite(data101)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs272){
if((typeof data101 == "number") && (isFinite(data101))){
if(data101 > 60000 || isNaN(data101)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data101 < 100 || isNaN(data101)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid55 = _errs272 === errors;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "listen"){
const _errs274 = errors;
if(errors === _errs274){
if(isTable(data67)){
let missing23;
if(((((data67.ask === undefined) && (missing23 = "ask")) || ((data67.transport === undefined) && (missing23 = "transport"))) || ((data67.port === undefined) && (missing23 = "port"))) || ((data67.forMs === undefined) && (missing23 = "forMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing23));
}
else {
const _errs276 = errors;
for(const key23 in data67){
if(!((((key23 === "ask") || (key23 === "transport")) || (key23 === "port")) || (key23 === "forMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs276 === errors){
if(data67.ask !== undefined){
let data102 = data67.ask;
const _errs277 = errors;
if(typeof data102 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("listen" !== data102){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid57 = _errs277 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data67.transport !== undefined){
let data103 = data67.transport;
const _errs279 = errors;
if(typeof data103 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/transport", texts[1]);
}
if(!((data103 === "tcp") || (data103 === "udp"))){
return refuse(validate20, instancePath+"/asks/" + i8+"/transport", texts[35]);
}
var valid57 = _errs279 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data67.port !== undefined){
let data104 = data67.port;
const _errs281 = errors;
if(!(((typeof data104 == "number") && (!(data104 % 1) && !isNaN(data104))) && (isFinite(data104)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[3]);
}
if(errors === _errs281){
if((typeof data104 == "number") && (isFinite(data104))){
if(data104 > 65535 || isNaN(data104)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[30]);
}
else {
if(data104 < 1 || isNaN(data104)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[5]);
}
}
}
}
var valid57 = _errs281 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data67.forMs !== undefined){
let data105 = data67.forMs;
const _errs283 = errors;
if(!(((typeof data105 == "number") && (!(data105 % 1) && !isNaN(data105))) && (isFinite(data105)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/forMs", texts[3]);
}
if(errors === _errs283){
if((typeof data105 == "number") && (isFinite(data105))){
if(data105 > 60000 || isNaN(data105)){
return refuse(validate20, instancePath+"/asks/" + i8+"/forMs", texts[31]);
}
else {
if(data105 < 100 || isNaN(data105)){
return refuse(validate20, instancePath+"/asks/" + i8+"/forMs", texts[32]);
}
}
}
}
var valid57 = _errs283 === errors;
}
else {
var valid57 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "udp"){
const _errs285 = errors;
if(errors === _errs285){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing24;
if((((data67.ask === undefined) && (missing24 = "ask")) || ((data67.host === undefined) && (missing24 = "host"))) || ((data67.port === undefined) && (missing24 = "port"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing24));
}
else {
const _errs287 = errors;
for(const key24 in data67){
if(!((((key24 === "ask") || (key24 === "host")) || (key24 === "port")) || (key24 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs287 === errors){
if(data67.ask !== undefined){
let data106 = data67.ask;
const _errs288 = errors;
if(typeof data106 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("udp" !== data106){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid59 = _errs288 === errors;
}
else {
var valid59 = true;
}
if(valid59){
if(data67.host !== undefined){
let data107 = data67.host;
const _errs290 = errors;
if(errors === _errs290){
if(typeof data107 === "string"){
if(data107.length > 255 && [...data107].length > 255){
return refuse(validate20, instancePath+"/asks/" + i8+"/host", texts[29]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/host", texts[1]);
}
}
var valid59 = _errs290 === errors;
}
else {
var valid59 = true;
}
if(valid59){
if(data67.port !== undefined){
let data108 = data67.port;
const _errs292 = errors;
if(!(((typeof data108 == "number") && (!(data108 % 1) && !isNaN(data108))) && (isFinite(data108)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[3]);
}
if(errors === _errs292){
if((typeof data108 == "number") && (isFinite(data108))){
if(data108 > 65535 || isNaN(data108)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[30]);
}
else {
if(data108 < 1 || isNaN(data108)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[5]);
}
}
}
}
var valid59 = _errs292 === errors;
}
else {
var valid59 = true;
}
if(valid59){
let data109 = data67.timeoutMs;
const _errs294 = errors;
if(!(((typeof data109 == "number") && (!(data109 % 1) && !isNaN(data109))) && (isFinite(data109)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs294){
if((typeof data109 == "number") && (isFinite(data109))){
if(data109 > 60000 || isNaN(data109)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data109 < 100 || isNaN(data109)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid59 = _errs294 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "processes"){
const _errs296 = errors;
if(errors === _errs296){
if(isTable(data67)){
let missing25;
if((data67.ask === undefined) && (missing25 = "ask")){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing25));
}
else {
const _errs298 = errors;
for(const key25 in data67){
if(!(((key25 === "ask") || (key25 === "name")) || (key25 === "arguments"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs298 === errors){
if(data67.ask !== undefined){
let data110 = data67.ask;
const _errs299 = errors;
if(typeof data110 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("processes" !== data110){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid61 = _errs299 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data67.name !== undefined){
let data111 = data67.name;
const _errs301 = errors;
if(errors === _errs301){
if(typeof data111 === "string"){
if(data111.length > 256 && [...data111].length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[36]);
}
else {
if(data111.length < 1){
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/name", texts[1]);
}
}
var valid61 = _errs301 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data67.arguments !== undefined){
const _errs303 = errors;
if(typeof data67.arguments !== "boolean"){
return refuse(validate20, instancePath+"/asks/" + i8+"/arguments", texts[22]);
}
var valid61 = _errs303 === errors;
}
else {
var valid61 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "sockets"){
const _errs305 = errors;
if(errors === _errs305){
if(isTable(data67)){
let missing26;
if((data67.ask === undefined) && (missing26 = "ask")){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing26));
}
else {
const _errs307 = errors;
for(const key26 in data67){
if(!((key26 === "ask") || (key26 === "port"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs307 === errors){
if(data67.ask !== undefined){
let data113 = data67.ask;
const _errs308 = errors;
if(typeof data113 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("sockets" !== data113){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid63 = _errs308 === errors;
}
else {
var valid63 = true;
}
if(valid63){
if(data67.port !== undefined){
let data114 = data67.port;
const _errs310 = errors;
if(!(((typeof data114 == "number") && (!(data114 % 1) && !isNaN(data114))) && (isFinite(data114)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[3]);
}
if(errors === _errs310){
if((typeof data114 == "number") && (isFinite(data114))){
if(data114 > 65535 || isNaN(data114)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[30]);
}
else {
if(data114 < 1 || isNaN(data114)){
return refuse(validate20, instancePath+"/asks/" + i8+"/port", texts[5]);
}
}
}
}
var valid63 = _errs310 === errors;
}
else {
var valid63 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "journal"){
const _errs312 = errors;
if(errors === _errs312){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing27;
if((((data67.ask === undefined) && (missing27 = "ask")) || ((data67.unit === undefined) && (missing27 = "unit"))) || ((data67.lines === undefined) && (missing27 = "lines"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing27));
}
else {
const _errs314 = errors;
for(const key27 in data67){
if(!(((((key27 === "ask") || (key27 === "unit")) || (key27 === "lines")) || (key27 === "withinMs")) || (key27 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs314 === errors){
if(data67.ask !== undefined){
let data115 = data67.ask;
const _errs315 = errors;
if(typeof data115 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("journal" !== data115){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid65 = _errs315 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data67.unit !== undefined){
let data116 = data67.unit;
const _errs317 = errors;
if(errors === _errs317){
if(typeof data116 === "string"){
if(data116.length > 256 && [...data116].length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/unit", texts[36]);
}
else {
if(data116.length < 1){
return refuse(validate20, instancePath+"/asks/" + i8+"/unit", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/unit", texts[1]);
}
}
var valid65 = _errs317 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data67.lines !== undefined){
let data117 = data67.lines;
const _errs319 = errors;
if(!(((typeof data117 == "number") && (!(data117 % 1) && !isNaN(data117))) && (isFinite(data117)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/lines", texts[3]);
}
if(errors === _errs319){
if((typeof data117 == "number") && (isFinite(data117))){
if(data117 > 1000 || isNaN(data117)){
return refuse(validate20, instancePath+"/asks/" + i8+"/lines", texts[41]);
}
else {
if(data117 < 1 || isNaN(data117)){
return refuse(validate20, instancePath+"/asks/" + i8+"/lines", texts[5]);
}
}
}
}
var valid65 = _errs319 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data67.withinMs !== undefined){
let data118 = data67.withinMs;
const _errs321 = errors;
if(!(((typeof data118 == "number") && (!(data118 % 1) && !isNaN(data118))) && (isFinite(data118)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/withinMs", texts[3]);
}
if(errors === _errs321){
if((typeof data118 == "number") && (isFinite(data118))){
if(data118 > 9007199254740991 || isNaN(data118)){
return refuse(validate20, instancePath+"/asks/" + i8+"/withinMs", texts[4]);
}
else {
if(data118 < 1000 || isNaN(data118)){
return refuse(validate20, instancePath+"/asks/" + i8+"/withinMs", texts[13]);
}
}
}
}
var valid65 = _errs321 === errors;
}
else {
var valid65 = true;
}
if(valid65){
let data119 = data67.timeoutMs;
const _errs323 = errors;
if(!(((typeof data119 == "number") && (!(data119 % 1) && !isNaN(data119))) && (isFinite(data119)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs323){
if((typeof data119 == "number") && (isFinite(data119))){
if(data119 > 60000 || isNaN(data119)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data119 < 100 || isNaN(data119)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid65 = _errs323 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "health"){
const _errs325 = errors;
if(errors === _errs325){
if(isTable(data67)){
if(data67.timeoutMs === undefined){
data67.timeoutMs = 5000;
}
let missing28;
if(((data67.ask === undefined) && (missing28 = "ask")) || ((data67.withinMs === undefined) && (missing28 = "withinMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, lacking(missing28));
}
else {
const _errs327 = errors;
for(const key28 in data67){
if(!((((key28 === "ask") || (key28 === "units")) || (key28 === "withinMs")) || (key28 === "timeoutMs"))){
return refuse(validate20, instancePath+"/asks/" + i8, texts[0]);
break;
}
}
if(_errs327 === errors){
if(data67.ask !== undefined){
let data120 = data67.ask;
const _errs328 = errors;
if(typeof data120 !== "string"){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[1]);
}
if("health" !== data120){
return refuse(validate20, instancePath+"/asks/" + i8+"/ask", texts[2]);
}
var valid67 = _errs328 === errors;
}
else {
var valid67 = true;
}
if(valid67){
if(data67.units !== undefined){
let data121 = data67.units;
const _errs330 = errors;
if(errors === _errs330){
if(Array.isArray(data121)){
if(data121.length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/units", texts[39]);
}
else {
var valid68 = true;
const len12 = data121.length;
for(let i12=0; i12<len12; i12++){
let data122 = data121[i12];
const _errs332 = errors;
if(errors === _errs332){
if(typeof data122 === "string"){
if(data122.length > 256 && [...data122].length > 256){
return refuse(validate20, instancePath+"/asks/" + i8+"/units/" + i12, texts[36]);
}
else {
if(data122.length < 1){
return refuse(validate20, instancePath+"/asks/" + i8+"/units/" + i12, texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/units/" + i12, texts[1]);
}
}
var valid68 = _errs332 === errors;
if(!valid68){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8+"/units", texts[11]);
}
}
var valid67 = _errs330 === errors;
}
else {
var valid67 = true;
}
if(valid67){
if(data67.withinMs !== undefined){
let data123 = data67.withinMs;
const _errs334 = errors;
if(!(((typeof data123 == "number") && (!(data123 % 1) && !isNaN(data123))) && (isFinite(data123)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/withinMs", texts[3]);
}
if(errors === _errs334){
if((typeof data123 == "number") && (isFinite(data123))){
if(data123 > 9007199254740991 || isNaN(data123)){
return refuse(validate20, instancePath+"/asks/" + i8+"/withinMs", texts[4]);
}
else {
if(data123 < 1 || isNaN(data123)){
return refuse(validate20, instancePath+"/asks/" + i8+"/withinMs", texts[5]);
}
}
}
}
var valid67 = _errs334 === errors;
}
else {
var valid67 = true;
}
if(valid67){
let data124 = data67.timeoutMs;
const _errs336 = errors;
if(!(((typeof data124 == "number") && (!(data124 % 1) && !isNaN(data124))) && (isFinite(data124)))){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[3]);
}
if(errors === _errs336){
if((typeof data124 == "number") && (isFinite(data124))){
if(data124 > 60000 || isNaN(data124)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[31]);
}
else {
if(data124 < 100 || isNaN(data124)){
return refuse(validate20, instancePath+"/asks/" + i8+"/timeoutMs", texts[32]);
}
}
}
}
var valid67 = _errs336 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
if(props1 !== true){
props1 = true;
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[42]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[43]);
}
}
else {
return refuse(validate20, instancePath+"/asks/" + i8, texts[15]);
}
}
var valid32 = _errs175 === errors;
if(!valid32){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/asks", texts[11]);
}
}
var valid31 = _errs173 === errors;
}
else {
var valid31 = true;
}
if(valid31){
if(data.sealed !== undefined){
let data125 = data.sealed;
const _errs338 = errors;
if(errors === _errs338){
if(Array.isArray(data125)){
if(data125.length > 200){
return refuse(validate20, instancePath+"/sealed", texts[19]);
}
else {
var valid69 = true;
const len13 = data125.length;
for(let i13=0; i13<len13; i13++){
let data126 = data125[i13];
const _errs340 = errors;
if(errors === _errs340){
if(isTable(data126)){
let missing29;
if((((data126.name === undefined) && (missing29 = "name")) || ((data126.version === undefined) && (missing29 = "version"))) || ((data126.box === undefined) && (missing29 = "box"))){
return refuse(validate20, instancePath+"/sealed/" + i13, lacking(missing29));
}
else {
const _errs342 = errors;
for(const key29 in data126){
if(!(((key29 === "name") || (key29 === "version")) || (key29 === "box"))){
return refuse(validate20, instancePath+"/sealed/" + i13, texts[0]);
break;
}
}
if(_errs342 === errors){
if(data126.name !== undefined){
let data127 = data126.name;
const _errs343 = errors;
if(errors === _errs343){
if(typeof data127 === "string"){
if(!pattern12.test(data127)){
return refuse(validate20, instancePath+"/sealed/" + i13+"/name", "must match pattern \""+"^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$"+"\"");
}
else {
if(data127.length > 200 && [...data127].length > 200){
return refuse(validate20, instancePath+"/sealed/" + i13+"/name", texts[20]);
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i13+"/name", texts[1]);
}
}
var valid70 = _errs343 === errors;
}
else {
var valid70 = true;
}
if(valid70){
if(data126.version !== undefined){
let data128 = data126.version;
const _errs345 = errors;
if(!(((typeof data128 == "number") && (!(data128 % 1) && !isNaN(data128))) && (isFinite(data128)))){
return refuse(validate20, instancePath+"/sealed/" + i13+"/version", texts[3]);
}
if(errors === _errs345){
if((typeof data128 == "number") && (isFinite(data128))){
if(data128 > 9007199254740991 || isNaN(data128)){
return refuse(validate20, instancePath+"/sealed/" + i13+"/version", texts[4]);
}
else {
if(data128 < 1 || isNaN(data128)){
return refuse(validate20, instancePath+"/sealed/" + i13+"/version", texts[5]);
}
}
}
}
var valid70 = _errs345 === errors;
}
else {
var valid70 = true;
}
if(valid70){
if(data126.box !== undefined){
let data129 = data126.box;
const _errs347 = errors;
if(errors === _errs347){
if(errors === _errs347){
if(typeof data129 === "string"){
if(!pattern13.test(data129)){
return refuse(validate20, instancePath+"/sealed/" + i13+"/box", "must match pattern \""+"^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$"+"\"");
}
else {
if(data129.length > 65536 && [...data129].length > 65536){
return refuse(validate20, instancePath+"/sealed/" + i13+"/box", texts[21]);
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i13+"/box", texts[1]);
}
}
}
var valid70 = _errs347 === errors;
}
else {
var valid70 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/sealed/" + i13, texts[15]);
}
}
var valid69 = _errs340 === errors;
if(!valid69){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/sealed", texts[11]);
}
}
var valid31 = _errs338 === errors;
}
else {
var valid31 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "command"){
const _errs349 = errors;
if(errors === _errs349){
if(isTable(data)){
let missing30;
if((((((data.type === undefined) && (missing30 = "type")) || ((data.command === undefined) && (missing30 = "command"))) || ((data.argv === undefined) && (missing30 = "argv"))) || ((data.tty === undefined) && (missing30 = "tty"))) || ((data.timeoutMs === undefined) && (missing30 = "timeoutMs"))){
return refuse(validate20, instancePath, lacking(missing30));
}
else {
const _errs351 = errors;
for(const key30 in data){
if(!(((((((key30 === "type") || (key30 === "command")) || (key30 === "argv")) || (key30 === "tty")) || (key30 === "timeoutMs")) || (key30 === "interactive")) || (key30 === "window"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs351 === errors){
if(data.type !== undefined){
let data130 = data.type;
const _errs352 = errors;
if(typeof data130 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("command" !== data130){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid72 = _errs352 === errors;
}
else {
var valid72 = true;
}
if(valid72){
if(data.command !== undefined){
let data131 = data.command;
const _errs354 = errors;
if(errors === _errs354){
if(typeof data131 === "string"){
if(data131.length > 64 && [...data131].length > 64){
return refuse(validate20, instancePath+"/command", texts[17]);
}
else {
if(data131.length < 1){
return refuse(validate20, instancePath+"/command", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/command", texts[1]);
}
}
var valid72 = _errs354 === errors;
}
else {
var valid72 = true;
}
if(valid72){
if(data.argv !== undefined){
let data132 = data.argv;
const _errs356 = errors;
if(errors === _errs356){
if(Array.isArray(data132)){
if(data132.length > 256){
return refuse(validate20, instancePath+"/argv", texts[39]);
}
else {
if(data132.length < 1){
return refuse(validate20, instancePath+"/argv", texts[28]);
}
else {
var valid73 = true;
const len14 = data132.length;
for(let i14=0; i14<len14; i14++){
let data133 = data132[i14];
const _errs358 = errors;
if(errors === _errs358){
if(typeof data133 === "string"){
if(data133.length > 65536 && [...data133].length > 65536){
return refuse(validate20, instancePath+"/argv/" + i14, texts[21]);
}
}
else {
return refuse(validate20, instancePath+"/argv/" + i14, texts[1]);
}
}
var valid73 = _errs358 === errors;
if(!valid73){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/argv", texts[11]);
}
}
var valid72 = _errs356 === errors;
}
else {
var valid72 = true;
}
if(valid72){
if(data.tty !== undefined){
const _errs360 = errors;
if(typeof data.tty !== "boolean"){
return refuse(validate20, instancePath+"/tty", texts[22]);
}
var valid72 = _errs360 === errors;
}
else {
var valid72 = true;
}
if(valid72){
if(data.timeoutMs !== undefined){
let data135 = data.timeoutMs;
const _errs362 = errors;
if(!(((typeof data135 == "number") && (!(data135 % 1) && !isNaN(data135))) && (isFinite(data135)))){
return refuse(validate20, instancePath+"/timeoutMs", texts[3]);
}
if(errors === _errs362){
if((typeof data135 == "number") && (isFinite(data135))){
if(data135 > 86400000 || isNaN(data135)){
return refuse(validate20, instancePath+"/timeoutMs", texts[44]);
}
else {
if(data135 < 1000 || isNaN(data135)){
return refuse(validate20, instancePath+"/timeoutMs", texts[13]);
}
}
}
}
var valid72 = _errs362 === errors;
}
else {
var valid72 = true;
}
if(valid72){
if(data.interactive !== undefined){
let data136 = data.interactive;
const _errs364 = errors;
if(errors === _errs364){
if(isTable(data136)){
let missing31;
if(((data136.columns === undefined) && (missing31 = "columns")) || ((data136.rows === undefined) && (missing31 = "rows"))){
return refuse(validate20, instancePath+"/interactive", lacking(missing31));
}
else {
const _errs366 = errors;
for(const key31 in data136){
if(!((key31 === "columns") || (key31 === "rows"))){
return refuse(validate20, instancePath+"/interactive", texts[0]);
break;
}
}
if(_errs366 === errors){
if(data136.columns !== undefined){
let data137 = data136.columns;
const _errs367 = errors;
if(!(((typeof data137 == "number") && (!(data137 % 1) && !isNaN(data137))) && (isFinite(data137)))){
return refuse(validate20, instancePath+"/interactive/columns", texts[3]);
}
if(errors === _errs367){
if((typeof data137 == "number") && (isFinite(data137))){
if(data137 > 1000 || isNaN(data137)){
return refuse(validate20, instancePath+"/interactive/columns", texts[41]);
}
else {
if(data137 < 1 || isNaN(data137)){
return refuse(validate20, instancePath+"/interactive/columns", texts[5]);
}
}
}
}
var valid74 = _errs367 === errors;
}
else {
var valid74 = true;
}
if(valid74){
if(data136.rows !== undefined){
let data138 = data136.rows;
const _errs369 = errors;
if(!(((typeof data138 == "number") && (!(data138 % 1) && !isNaN(data138))) && (isFinite(data138)))){
return refuse(validate20, instancePath+"/interactive/rows", texts[3]);
}
if(errors === _errs369){
if((typeof data138 == "number") && (isFinite(data138))){
if(data138 > 1000 || isNaN(data138)){
return refuse(validate20, instancePath+"/interactive/rows", texts[41]);
}
else {
if(data138 < 1 || isNaN(data138)){
return refuse(validate20, instancePath+"/interactive/rows", texts[5]);
}
}
}
}
var valid74 = _errs369 === errors;
}
else {
var valid74 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/interactive", texts[15]);
}
}
var valid72 = _errs364 === errors;
}
else {
var valid72 = true;
}
if(valid72){
if(data.window !== undefined){
let data139 = data.window;
const _errs371 = errors;
if(!(((typeof data139 == "number") && (!(data139 % 1) && !isNaN(data139))) && (isFinite(data139)))){
return refuse(validate20, instancePath+"/window", texts[3]);
}
if(errors === _errs371){
if((typeof data139 == "number") && (isFinite(data139))){
if(data139 > 9007199254740991 || isNaN(data139)){
return refuse(validate20, instancePath+"/window", texts[4]);
}
else {
if(data139 < 1 || isNaN(data139)){
return refuse(validate20, instancePath+"/window", texts[5]);
}
}
}
}
var valid72 = _errs371 === errors;
}
else {
var valid72 = true;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "outputRead"){
const _errs373 = errors;
if(errors === _errs373){
if(isTable(data)){
let missing32;
if(((((data.type === undefined) && (missing32 = "type")) || ((data.command === undefined) && (missing32 = "command"))) || ((data.stream === undefined) && (missing32 = "stream"))) || ((data.bytes === undefined) && (missing32 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing32));
}
else {
const _errs375 = errors;
for(const key32 in data){
if(!((((key32 === "type") || (key32 === "command")) || (key32 === "stream")) || (key32 === "bytes"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs375 === errors){
if(data.type !== undefined){
let data140 = data.type;
const _errs376 = errors;
if(typeof data140 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("outputRead" !== data140){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid76 = _errs376 === errors;
}
else {
var valid76 = true;
}
if(valid76){
if(data.command !== undefined){
let data141 = data.command;
const _errs378 = errors;
if(errors === _errs378){
if(typeof data141 === "string"){
if(data141.length > 64 && [...data141].length > 64){
return refuse(validate20, instancePath+"/command", texts[17]);
}
else {
if(data141.length < 1){
return refuse(validate20, instancePath+"/command", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/command", texts[1]);
}
}
var valid76 = _errs378 === errors;
}
else {
var valid76 = true;
}
if(valid76){
if(data.stream !== undefined){
let data142 = data.stream;
const _errs380 = errors;
if(typeof data142 !== "string"){
return refuse(validate20, instancePath+"/stream", texts[1]);
}
if(!(((data142 === "stdout") || (data142 === "stderr")) || (data142 === "terminal"))){
return refuse(validate20, instancePath+"/stream", texts[35]);
}
var valid76 = _errs380 === errors;
}
else {
var valid76 = true;
}
if(valid76){
if(data.bytes !== undefined){
let data143 = data.bytes;
const _errs382 = errors;
if(!(((typeof data143 == "number") && (!(data143 % 1) && !isNaN(data143))) && (isFinite(data143)))){
return refuse(validate20, instancePath+"/bytes", texts[3]);
}
if(errors === _errs382){
if((typeof data143 == "number") && (isFinite(data143))){
if(data143 > 9007199254740991 || isNaN(data143)){
return refuse(validate20, instancePath+"/bytes", texts[4]);
}
else {
if(data143 < 0 || isNaN(data143)){
return refuse(validate20, instancePath+"/bytes", texts[6]);
}
}
}
}
var valid76 = _errs382 === errors;
}
else {
var valid76 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "type"){
const _errs384 = errors;
if(errors === _errs384){
if(isTable(data)){
let missing33;
if(((((data.type === undefined) && (missing33 = "type")) || ((data.command === undefined) && (missing33 = "command"))) || ((data.at === undefined) && (missing33 = "at"))) || ((data.bytes === undefined) && (missing33 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing33));
}
else {
const _errs386 = errors;
for(const key33 in data){
if(!(((((key33 === "type") || (key33 === "command")) || (key33 === "at")) || (key33 === "bytes")) || (key33 === "last"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs386 === errors){
if(data.type !== undefined){
let data144 = data.type;
const _errs387 = errors;
if(typeof data144 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("type" !== data144){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid78 = _errs387 === errors;
}
else {
var valid78 = true;
}
if(valid78){
if(data.command !== undefined){
let data145 = data.command;
const _errs389 = errors;
if(errors === _errs389){
if(typeof data145 === "string"){
if(data145.length > 64 && [...data145].length > 64){
return refuse(validate20, instancePath+"/command", texts[17]);
}
else {
if(data145.length < 1){
return refuse(validate20, instancePath+"/command", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/command", texts[1]);
}
}
var valid78 = _errs389 === errors;
}
else {
var valid78 = true;
}
if(valid78){
if(data.at !== undefined){
let data146 = data.at;
const _errs391 = errors;
if(!(((typeof data146 == "number") && (!(data146 % 1) && !isNaN(data146))) && (isFinite(data146)))){
return refuse(validate20, instancePath+"/at", texts[3]);
}
if(errors === _errs391){
if((typeof data146 == "number") && (isFinite(data146))){
if(data146 > 9007199254740991 || isNaN(data146)){
return refuse(validate20, instancePath+"/at", texts[4]);
}
else {
if(data146 < 0 || isNaN(data146)){
return refuse(validate20, instancePath+"/at", texts[6]);
}
}
}
}
var valid78 = _errs391 === errors;
}
else {
var valid78 = true;
}
if(valid78){
if(data.bytes !== undefined){
let data147 = data.bytes;
const _errs393 = errors;
if(errors === _errs393){
if(errors === _errs393){
if(typeof data147 === "string"){
if(!pattern13.test(data147)){
return refuse(validate20, instancePath+"/bytes", "must match pattern \""+"^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$"+"\"");
}
else {
if(data147.length > 21848 && [...data147].length > 21848){
return refuse(validate20, instancePath+"/bytes", texts[45]);
}
}
}
else {
return refuse(validate20, instancePath+"/bytes", texts[1]);
}
}
}
var valid78 = _errs393 === errors;
}
else {
var valid78 = true;
}
if(valid78){
if(data.last !== undefined){
let data148 = data.last;
const _errs395 = errors;
if(typeof data148 !== "boolean"){
return refuse(validate20, instancePath+"/last", texts[22]);
}
if(true !== data148){
return refuse(validate20, instancePath+"/last", texts[2]);
}
var valid78 = _errs395 === errors;
}
else {
var valid78 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "resize"){
const _errs397 = errors;
if(errors === _errs397){
if(isTable(data)){
let missing34;
if((((data.type === undefined) && (missing34 = "type")) || ((data.command === undefined) && (missing34 = "command"))) || ((data.size === undefined) && (missing34 = "size"))){
return refuse(validate20, instancePath, lacking(missing34));
}
else {
const _errs399 = errors;
for(const key34 in data){
if(!(((key34 === "type") || (key34 === "command")) || (key34 === "size"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs399 === errors){
if(data.type !== undefined){
let data149 = data.type;
const _errs400 = errors;
if(typeof data149 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("resize" !== data149){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid80 = _errs400 === errors;
}
else {
var valid80 = true;
}
if(valid80){
if(data.command !== undefined){
let data150 = data.command;
const _errs402 = errors;
if(errors === _errs402){
if(typeof data150 === "string"){
if(data150.length > 64 && [...data150].length > 64){
return refuse(validate20, instancePath+"/command", texts[17]);
}
else {
if(data150.length < 1){
return refuse(validate20, instancePath+"/command", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/command", texts[1]);
}
}
var valid80 = _errs402 === errors;
}
else {
var valid80 = true;
}
if(valid80){
if(data.size !== undefined){
let data151 = data.size;
const _errs404 = errors;
if(errors === _errs404){
if(isTable(data151)){
let missing35;
if(((data151.columns === undefined) && (missing35 = "columns")) || ((data151.rows === undefined) && (missing35 = "rows"))){
return refuse(validate20, instancePath+"/size", lacking(missing35));
}
else {
const _errs406 = errors;
for(const key35 in data151){
if(!((key35 === "columns") || (key35 === "rows"))){
return refuse(validate20, instancePath+"/size", texts[0]);
break;
}
}
if(_errs406 === errors){
if(data151.columns !== undefined){
let data152 = data151.columns;
const _errs407 = errors;
if(!(((typeof data152 == "number") && (!(data152 % 1) && !isNaN(data152))) && (isFinite(data152)))){
return refuse(validate20, instancePath+"/size/columns", texts[3]);
}
if(errors === _errs407){
if((typeof data152 == "number") && (isFinite(data152))){
if(data152 > 1000 || isNaN(data152)){
return refuse(validate20, instancePath+"/size/columns", texts[41]);
}
else {
if(data152 < 1 || isNaN(data152)){
return refuse(validate20, instancePath+"/size/columns", texts[5]);
}
}
}
}
var valid81 = _errs407 === errors;
}
else {
var valid81 = true;
}
if(valid81){
if(data151.rows !== undefined){
let data153 = data151.rows;
const _errs409 = errors;
if(!(((typeof data153 == "number") && (!(data153 % 1) && !isNaN(data153))) && (isFinite(data153)))){
return refuse(validate20, instancePath+"/size/rows", texts[3]);
}
if(errors === _errs409){
if((typeof data153 == "number") && (isFinite(data153))){
if(data153 > 1000 || isNaN(data153)){
return refuse(validate20, instancePath+"/size/rows", texts[41]);
}
else {
if(data153 < 1 || isNaN(data153)){
return refuse(validate20, instancePath+"/size/rows", texts[5]);
}
}
}
}
var valid81 = _errs409 === errors;
}
else {
var valid81 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+"/size", texts[15]);
}
}
var valid80 = _errs404 === errors;
}
else {
var valid80 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "hangUp"){
const _errs411 = errors;
if(errors === _errs411){
if(isTable(data)){
let missing36;
if(((data.type === undefined) && (missing36 = "type")) || ((data.command === undefined) && (missing36 = "command"))){
return refuse(validate20, instancePath, lacking(missing36));
}
else {
const _errs413 = errors;
for(const key36 in data){
if(!((key36 === "type") || (key36 === "command"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs413 === errors){
if(data.type !== undefined){
let data154 = data.type;
const _errs414 = errors;
if(typeof data154 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("hangUp" !== data154){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid83 = _errs414 === errors;
}
else {
var valid83 = true;
}
if(valid83){
if(data.command !== undefined){
let data155 = data.command;
const _errs416 = errors;
if(errors === _errs416){
if(typeof data155 === "string"){
if(data155.length > 64 && [...data155].length > 64){
return refuse(validate20, instancePath+"/command", texts[17]);
}
else {
if(data155.length < 1){
return refuse(validate20, instancePath+"/command", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/command", texts[1]);
}
}
var valid83 = _errs416 === errors;
}
else {
var valid83 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "gather"){
const _errs418 = errors;
if(errors === _errs418){
if(isTable(data)){
let missing37;
if((data.type === undefined) && (missing37 = "type")){
return refuse(validate20, instancePath, lacking(missing37));
}
else {
const _errs420 = errors;
for(const key37 in data){
if(!(key37 === "type")){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs420 === errors){
if(data.type !== undefined){
let data156 = data.type;
if(typeof data156 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("gather" !== data156){
return refuse(validate20, instancePath+"/type", texts[2]);
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "outputHeld"){
const _errs423 = errors;
if(errors === _errs423){
if(isTable(data)){
let missing38;
if(((((data.type === undefined) && (missing38 = "type")) || ((data.of === undefined) && (missing38 = "of"))) || ((data.stream === undefined) && (missing38 = "stream"))) || ((data.bytes === undefined) && (missing38 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing38));
}
else {
const _errs425 = errors;
for(const key38 in data){
if(!((((key38 === "type") || (key38 === "of")) || (key38 === "stream")) || (key38 === "bytes"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs425 === errors){
if(data.type !== undefined){
let data157 = data.type;
const _errs426 = errors;
if(typeof data157 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("outputHeld" !== data157){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid87 = _errs426 === errors;
}
else {
var valid87 = true;
}
if(valid87){
if(data.of !== undefined){
let data158 = data.of;
const _errs428 = errors;
if(errors === _errs428){
if(typeof data158 === "string"){
if(data158.length > 400 && [...data158].length > 400){
return refuse(validate20, instancePath+"/of", texts[46]);
}
else {
if(data158.length < 1){
return refuse(validate20, instancePath+"/of", texts[18]);
}
}
}
else {
return refuse(validate20, instancePath+"/of", texts[1]);
}
}
var valid87 = _errs428 === errors;
}
else {
var valid87 = true;
}
if(valid87){
if(data.stream !== undefined){
let data159 = data.stream;
const _errs430 = errors;
if(typeof data159 !== "string"){
return refuse(validate20, instancePath+"/stream", texts[1]);
}
if(!(((data159 === "stdout") || (data159 === "stderr")) || (data159 === "terminal"))){
return refuse(validate20, instancePath+"/stream", texts[35]);
}
var valid87 = _errs430 === errors;
}
else {
var valid87 = true;
}
if(valid87){
if(data.bytes !== undefined){
let data160 = data.bytes;
const _errs432 = errors;
if(!(((typeof data160 == "number") && (!(data160 % 1) && !isNaN(data160))) && (isFinite(data160)))){
return refuse(validate20, instancePath+"/bytes", texts[3]);
}
if(errors === _errs432){
if((typeof data160 == "number") && (isFinite(data160))){
if(data160 > 9007199254740991 || isNaN(data160)){
return refuse(validate20, instancePath+"/bytes", texts[4]);
}
else {
if(data160 < 0 || isNaN(data160)){
return refuse(validate20, instancePath+"/bytes", texts[6]);
}
}
}
}
var valid87 = _errs432 === errors;
}
else {
var valid87 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "certificate"){
const _errs434 = errors;
if(errors === _errs434){
if(isTable(data)){
let missing39;
if(((data.type === undefined) && (missing39 = "type")) || ((data.certificate === undefined) && (missing39 = "certificate"))){
return refuse(validate20, instancePath, lacking(missing39));
}
else {
const _errs436 = errors;
for(const key39 in data){
if(!((key39 === "type") || (key39 === "certificate"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs436 === errors){
if(data.type !== undefined){
let data161 = data.type;
const _errs437 = errors;
if(typeof data161 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("certificate" !== data161){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid89 = _errs437 === errors;
}
else {
var valid89 = true;
}
if(valid89){
if(data.certificate !== undefined){
let data162 = data.certificate;
const _errs439 = errors;
if(errors === _errs439){
if(typeof data162 === "string"){
if(data162.length > 8192 && [...data162].length > 8192){
return refuse(validate20, instancePath+"/certificate", texts[47]);
}
}
else {
return refuse(validate20, instancePath+"/certificate", texts[1]);
}
}
var valid89 = _errs439 === errors;
}
else {
var valid89 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "packs"){
const _errs441 = errors;
if(errors === _errs441){
if(isTable(data)){
let missing40;
if(((((data.type === undefined) && (missing40 = "type")) || ((data.admitted === undefined) && (missing40 = "admitted"))) || ((data.signature === undefined) && (missing40 = "signature"))) || ((data.certificate === undefined) && (missing40 = "certificate"))){
return refuse(validate20, instancePath, lacking(missing40));
}
else {
const _errs443 = errors;
for(const key40 in data){
if(!((((key40 === "type") || (key40 === "admitted")) || (key40 === "signature")) || (key40 === "certificate"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs443 === errors){
if(data.type !== undefined){
let data163 = data.type;
const _errs444 = errors;
if(typeof data163 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("packs" !== data163){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid91 = _errs444 === errors;
}
else {
var valid91 = true;
}
if(valid91){
if(data.admitted !== undefined){
let data164 = data.admitted;
const _errs446 = errors;
if(errors === _errs446){
if(typeof data164 === "string"){
if(data164.length > 32768 && [...data164].length > 32768){
return refuse(validate20, instancePath+"/admitted", texts[16]);
}
}
else {
return refuse(validate20, instancePath+"/admitted", texts[1]);
}
}
var valid91 = _errs446 === errors;
}
else {
var valid91 = true;
}
if(valid91){
if(data.signature !== undefined){
let data165 = data.signature;
const _errs448 = errors;
if(errors === _errs448){
if(typeof data165 === "string"){
if(data165.length > 256 && [...data165].length > 256){
return refuse(validate20, instancePath+"/signature", texts[36]);
}
}
else {
return refuse(validate20, instancePath+"/signature", texts[1]);
}
}
var valid91 = _errs448 === errors;
}
else {
var valid91 = true;
}
if(valid91){
if(data.certificate !== undefined){
let data166 = data.certificate;
const _errs450 = errors;
if(errors === _errs450){
if(typeof data166 === "string"){
if(data166.length > 8192 && [...data166].length > 8192){
return refuse(validate20, instancePath+"/certificate", texts[47]);
}
}
else {
return refuse(validate20, instancePath+"/certificate", texts[1]);
}
}
var valid91 = _errs450 === errors;
}
else {
var valid91 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "addresses"){
const _errs452 = errors;
if(errors === _errs452){
if(isTable(data)){
let missing41;
if((((data.type === undefined) && (missing41 = "type")) || ((data.addresses === undefined) && (missing41 = "addresses"))) || ((data.standbys === undefined) && (missing41 = "standbys"))){
return refuse(validate20, instancePath, lacking(missing41));
}
else {
const _errs454 = errors;
for(const key41 in data){
if(!(((key41 === "type") || (key41 === "addresses")) || (key41 === "standbys"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs454 === errors){
if(data.type !== undefined){
let data167 = data.type;
const _errs455 = errors;
if(typeof data167 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("addresses" !== data167){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid93 = _errs455 === errors;
}
else {
var valid93 = true;
}
if(valid93){
if(data.addresses !== undefined){
let data168 = data.addresses;
const _errs457 = errors;
if(errors === _errs457){
if(Array.isArray(data168)){
if(data168.length > 8){
return refuse(validate20, instancePath+"/addresses", texts[9]);
}
else {
var valid94 = true;
const len15 = data168.length;
for(let i15=0; i15<len15; i15++){
let data169 = data168[i15];
const _errs459 = errors;
if(errors === _errs459){
if(typeof data169 === "string"){
if(!pattern8.test(data169)){
return refuse(validate20, instancePath+"/addresses/" + i15, "must match pattern \""+"^https:\\/\\/[\\w.:[\\]-]+$"+"\"");
}
else {
if(data169.length > 300 && [...data169].length > 300){
return refuse(validate20, instancePath+"/addresses/" + i15, texts[10]);
}
}
}
else {
return refuse(validate20, instancePath+"/addresses/" + i15, texts[1]);
}
}
var valid94 = _errs459 === errors;
if(!valid94){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/addresses", texts[11]);
}
}
var valid93 = _errs457 === errors;
}
else {
var valid93 = true;
}
if(valid93){
if(data.standbys !== undefined){
let data170 = data.standbys;
const _errs461 = errors;
if(errors === _errs461){
if(Array.isArray(data170)){
if(data170.length > 8){
return refuse(validate20, instancePath+"/standbys", texts[9]);
}
else {
var valid95 = true;
const len16 = data170.length;
for(let i16=0; i16<len16; i16++){
let data171 = data170[i16];
const _errs463 = errors;
if(errors === _errs463){
if(typeof data171 === "string"){
if(!pattern8.test(data171)){
return refuse(validate20, instancePath+"/standbys/" + i16, "must match pattern \""+"^https:\\/\\/[\\w.:[\\]-]+$"+"\"");
}
else {
if(data171.length > 300 && [...data171].length > 300){
return refuse(validate20, instancePath+"/standbys/" + i16, texts[10]);
}
}
}
else {
return refuse(validate20, instancePath+"/standbys/" + i16, texts[1]);
}
}
var valid95 = _errs463 === errors;
if(!valid95){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+"/standbys", texts[11]);
}
}
var valid93 = _errs461 === errors;
}
else {
var valid93 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "restart"){
const _errs465 = errors;
if(errors === _errs465){
if(isTable(data)){
let missing42;
if((data.type === undefined) && (missing42 = "type")){
return refuse(validate20, instancePath, lacking(missing42));
}
else {
const _errs467 = errors;
for(const key42 in data){
if(!(key42 === "type")){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs467 === errors){
if(data.type !== undefined){
let data172 = data.type;
if(typeof data172 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("restart" !== data172){
return refuse(validate20, instancePath+"/type", texts[2]);
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "goAway"){
const _errs470 = errors;
if(errors === _errs470){
if(isTable(data)){
let missing43;
if(((data.type === undefined) && (missing43 = "type")) || ((data.spreadMs === undefined) && (missing43 = "spreadMs"))){
return refuse(validate20, instancePath, lacking(missing43));
}
else {
const _errs472 = errors;
for(const key43 in data){
if(!((key43 === "type") || (key43 === "spreadMs"))){
return refuse(validate20, instancePath, texts[0]);
break;
}
}
if(_errs472 === errors){
if(data.type !== undefined){
let data173 = data.type;
const _errs473 = errors;
if(typeof data173 !== "string"){
return refuse(validate20, instancePath+"/type", texts[1]);
}
if("goAway" !== data173){
return refuse(validate20, instancePath+"/type", texts[2]);
}
var valid99 = _errs473 === errors;
}
else {
var valid99 = true;
}
if(valid99){
if(data.spreadMs !== undefined){
let data174 = data.spreadMs;
const _errs475 = errors;
if(!(((typeof data174 == "number") && (!(data174 % 1) && !isNaN(data174))) && (isFinite(data174)))){
return refuse(validate20, instancePath+"/spreadMs", texts[3]);
}
if(errors === _errs475){
if((typeof data174 == "number") && (isFinite(data174))){
if(data174 > 600000 || isNaN(data174)){
return refuse(validate20, instancePath+"/spreadMs", texts[12]);
}
else {
if(data174 < 0 || isNaN(data174)){
return refuse(validate20, instancePath+"/spreadMs", texts[6]);
}
}
}
}
var valid99 = _errs475 === errors;
}
else {
var valid99 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
if(props0 !== true){
props0 = true;
}
}
else {
return refuse(validate20, instancePath, texts[48]);
}
}
else {
return refuse(validate20, instancePath, texts[49]);
}
}
else {
return refuse(validate20, instancePath, texts[15]);
}
}
validate20.errors = vErrors;
return errors === 0;
}

export const catalog = validate21;
const schema32 = {"properties":{"resources":{"items":{"properties":{"kind":0,"key":0,"params":0,"remove":0,"parallel":0,"onlyIf":0,"guardWrites":0,"pack":0,"source":0}}}}};
const pattern29 = new RegExp("^[0-9a-z-]{4,40}$", "u");
const pattern30 = new RegExp("^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}$", "u");
const schema33 = {};
const wrapper0 = {validate: validate22};

function validate22(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
const _errs0 = errors;
let valid0 = false;
const _errs1 = errors;
if(typeof data !== "string"){
vErrors = noted(vErrors, instancePath, texts[1]);
errors++;
}
var _valid0 = _errs1 === errors;
valid0 = valid0 || _valid0;
const _errs3 = errors;
if(!((typeof data == "number") && (isFinite(data)))){
vErrors = noted(vErrors, instancePath, texts[14]);
errors++;
}
var _valid0 = _errs3 === errors;
valid0 = valid0 || _valid0;
const _errs5 = errors;
if(typeof data !== "boolean"){
vErrors = noted(vErrors, instancePath, texts[22]);
errors++;
}
var _valid0 = _errs5 === errors;
valid0 = valid0 || _valid0;
const _errs7 = errors;
if(data !== null){
vErrors = noted(vErrors, instancePath, texts[7]);
errors++;
}
var _valid0 = _errs7 === errors;
valid0 = valid0 || _valid0;
const _errs9 = errors;
if(errors === _errs9){
if(Array.isArray(data)){
var valid1 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs11 = errors;
if(!(wrapper0.validate(data[i0], {instancePath:instancePath+"/" + i0}))){
vErrors = vErrors === null ? wrapper0.validate.errors : vErrors.concat(wrapper0.validate.errors);
errors = vErrors.length;
}
var valid1 = _errs11 === errors;
if(!valid1){
break;
}
}
}
else {
vErrors = noted(vErrors, instancePath, texts[11]);
errors++;
}
}
var _valid0 = _errs9 === errors;
valid0 = valid0 || _valid0;
if(_valid0){
var items1 = true;
}
const _errs12 = errors;
if(errors === _errs12){
if(isTable(data)){
for(const key0 in data){
const _errs14 = errors;
if(typeof key0 !== "string"){
vErrors = noted(vErrors, instancePath, texts[1]);
errors++;
}
var valid2 = _errs14 === errors;
if(!valid2){
vErrors = noted(vErrors, instancePath, texts[50]);
errors++;
break;
}
}
if(valid2){
for(const key1 in data){
const _errs17 = errors;
if(!(wrapper0.validate(data[key1], {instancePath:instancePath+"/" + key1.replace(/[~/]/g, escaped)}))){
vErrors = vErrors === null ? wrapper0.validate.errors : vErrors.concat(wrapper0.validate.errors);
errors = vErrors.length;
}
var valid3 = _errs17 === errors;
if(!valid3){
break;
}
}
}
}
else {
vErrors = noted(vErrors, instancePath, texts[15]);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid0 = valid0 || _valid0;
if(_valid0){
var props2 = true;
}
if(!valid0){
vErrors = noted(vErrors, instancePath, texts[8]);
errors++;
validate22.errors = vErrors;
return false;
}
else {
errors = _errs0;
if(vErrors !== null){
if(_errs0){
vErrors.length = _errs0;
}
else {
vErrors = null;
}
}
}
validate22.errors = vErrors;
return errors === 0;
}


function validate21(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((((((data.schema === undefined) && (missing0 = "schema")) || ((data.instance === undefined) && (missing0 = "instance"))) || ((data.formerly === undefined) && (missing0 = "formerly"))) || ((data.undo === undefined) && (missing0 = "undo"))) || ((data.resources === undefined) && (missing0 = "resources"))) || ((data.secrets === undefined) && (missing0 = "secrets"))){
return refuse(validate21, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((((key0 === "schema") || (key0 === "instance")) || (key0 === "formerly")) || (key0 === "undo")) || (key0 === "resources")) || (key0 === "elsewhere")) || (key0 === "prepares")) || (key0 === "secrets"))){
return refuse(validate21, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.schema !== undefined){
let data0 = data.schema;
const _errs2 = errors;
if(typeof data0 !== "string"){
return refuse(validate21, instancePath+"/schema", texts[1]);
}
if("rolecall/catalog/1" !== data0){
return refuse(validate21, instancePath+"/schema", texts[2]);
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instance !== undefined){
let data1 = data.instance;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern10.test(data1)){
return refuse(validate21, instancePath+"/instance", "must match pattern \""+"^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$"+"\"");
}
}
else {
return refuse(validate21, instancePath+"/instance", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.formerly !== undefined){
let data2 = data.formerly;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 8){
return refuse(validate21, instancePath+"/formerly", texts[9]);
}
else {
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern10.test(data3)){
return refuse(validate21, instancePath+"/formerly/" + i0, "must match pattern \""+"^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$"+"\"");
}
}
else {
return refuse(validate21, instancePath+"/formerly/" + i0, texts[1]);
}
}
var valid1 = _errs8 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+"/formerly", texts[11]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.undo !== undefined){
let data4 = data.undo;
const _errs10 = errors;
const _errs11 = errors;
let valid2 = false;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(!pattern29.test(data4)){
vErrors = noted(vErrors, instancePath+"/undo", "must match pattern \""+"^[0-9a-z-]{4,40}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/undo", texts[1]);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid2 = valid2 || _valid0;
const _errs14 = errors;
if(data4 !== null){
vErrors = noted(vErrors, instancePath+"/undo", texts[7]);
errors++;
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
vErrors = noted(vErrors, instancePath+"/undo", texts[8]);
errors++;
validate21.errors = vErrors;
return false;
}
else {
errors = _errs11;
if(vErrors !== null){
if(_errs11){
vErrors.length = _errs11;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.resources !== undefined){
let data5 = data.resources;
const _errs16 = errors;
if(errors === _errs16){
if(Array.isArray(data5)){
if(data5.length > 20000){
return refuse(validate21, instancePath+"/resources", texts[51]);
}
else {
var valid3 = true;
const len1 = data5.length;
for(let i1=0; i1<len1; i1++){
let data6 = data5[i1];
const _errs18 = errors;
if(errors === _errs18){
if(isTable(data6)){
let missing1;
if(((((data6.kind === undefined) && (missing1 = "kind")) || ((data6.key === undefined) && (missing1 = "key"))) || ((data6.params === undefined) && (missing1 = "params"))) || ((data6.source === undefined) && (missing1 = "source"))){
return refuse(validate21, instancePath+"/resources/" + i1, lacking(missing1));
}
else {
const _errs20 = errors;
for(const key1 in data6){
if(!(func1.call(schema32.properties.resources.items.properties, key1))){
return refuse(validate21, instancePath+"/resources/" + i1, texts[0]);
break;
}
}
if(_errs20 === errors){
if(data6.kind !== undefined){
let data7 = data6.kind;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data7 === "string"){
if(!pattern30.test(data7)){
return refuse(validate21, instancePath+"/resources/" + i1+"/kind", "must match pattern \""+"^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}$"+"\"");
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/kind", texts[1]);
}
}
var valid4 = _errs21 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.key !== undefined){
let data8 = data6.key;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data8 === "string"){
if(data8.length > 4096 && [...data8].length > 4096){
return refuse(validate21, instancePath+"/resources/" + i1+"/key", texts[34]);
}
else {
if(data8.length < 1){
return refuse(validate21, instancePath+"/resources/" + i1+"/key", texts[18]);
}
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/key", texts[1]);
}
}
var valid4 = _errs23 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.params !== undefined){
let data9 = data6.params;
const _errs25 = errors;
if(errors === _errs25){
if(isTable(data9)){
for(const key2 in data9){
const _errs27 = errors;
if(errors === _errs27){
if(typeof key2 === "string"){
if(key2.length > 4096 && [...key2].length > 4096){
vErrors = noted(vErrors, instancePath+"/resources/" + i1+"/params", texts[34]);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/resources/" + i1+"/params", texts[1]);
errors++;
}
}
var valid5 = _errs27 === errors;
if(!valid5){
vErrors = noted(vErrors, instancePath+"/resources/" + i1+"/params", texts[50]);
errors++;
validate21.errors = vErrors;
return false;
break;
}
}
if(valid5){
for(const key3 in data9){
const _errs30 = errors;
if(!(validate22(data9[key3], {instancePath:instancePath+"/resources/" + i1+"/params/" + key3.replace(/[~/]/g, escaped)}))){
vErrors = vErrors === null ? validate22.errors : vErrors.concat(validate22.errors);
errors = vErrors.length;
}
var valid6 = _errs30 === errors;
if(!valid6){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/params", texts[15]);
}
}
var valid4 = _errs25 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.remove !== undefined){
let data11 = data6.remove;
const _errs31 = errors;
if(typeof data11 !== "string"){
return refuse(validate21, instancePath+"/resources/" + i1+"/remove", texts[1]);
}
if(!(((data11 === "always") || (data11 === "keep")) || (data11 === "made"))){
return refuse(validate21, instancePath+"/resources/" + i1+"/remove", texts[35]);
}
var valid4 = _errs31 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.parallel !== undefined){
let data12 = data6.parallel;
const _errs33 = errors;
if(typeof data12 !== "string"){
return refuse(validate21, instancePath+"/resources/" + i1+"/parallel", texts[1]);
}
if(!((data12 === "first") || (data12 === "next"))){
return refuse(validate21, instancePath+"/resources/" + i1+"/parallel", texts[35]);
}
var valid4 = _errs33 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.onlyIf !== undefined){
let data13 = data6.onlyIf;
const _errs35 = errors;
if(errors === _errs35){
if(Array.isArray(data13)){
if(data13.length > 64){
return refuse(validate21, instancePath+"/resources/" + i1+"/onlyIf", texts[27]);
}
else {
if(data13.length < 1){
return refuse(validate21, instancePath+"/resources/" + i1+"/onlyIf", texts[28]);
}
else {
var valid7 = true;
const len2 = data13.length;
for(let i2=0; i2<len2; i2++){
let data14 = data13[i2];
const _errs37 = errors;
if(errors === _errs37){
if(typeof data14 === "string"){
if(data14.length > 65536 && [...data14].length > 65536){
return refuse(validate21, instancePath+"/resources/" + i1+"/onlyIf/" + i2, texts[21]);
}
else {
if(data14.length < 1){
return refuse(validate21, instancePath+"/resources/" + i1+"/onlyIf/" + i2, texts[18]);
}
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/onlyIf/" + i2, texts[1]);
}
}
var valid7 = _errs37 === errors;
if(!valid7){
break;
}
}
}
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/onlyIf", texts[11]);
}
}
var valid4 = _errs35 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.guardWrites !== undefined){
let data15 = data6.guardWrites;
const _errs39 = errors;
if(typeof data15 !== "boolean"){
return refuse(validate21, instancePath+"/resources/" + i1+"/guardWrites", texts[22]);
}
if(true !== data15){
return refuse(validate21, instancePath+"/resources/" + i1+"/guardWrites", texts[2]);
}
var valid4 = _errs39 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.pack !== undefined){
let data16 = data6.pack;
const _errs41 = errors;
if(errors === _errs41){
if(typeof data16 === "string"){
if(!pattern5.test(data16)){
return refuse(validate21, instancePath+"/resources/" + i1+"/pack", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/pack", texts[1]);
}
}
var valid4 = _errs41 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.source !== undefined){
let data17 = data6.source;
const _errs43 = errors;
if(errors === _errs43){
if(isTable(data17)){
let missing2;
if((((data17.file === undefined) && (missing2 = "file")) || ((data17.line === undefined) && (missing2 = "line"))) || ((data17.column === undefined) && (missing2 = "column"))){
return refuse(validate21, instancePath+"/resources/" + i1+"/source", lacking(missing2));
}
else {
const _errs45 = errors;
for(const key4 in data17){
if(!(((key4 === "file") || (key4 === "line")) || (key4 === "column"))){
return refuse(validate21, instancePath+"/resources/" + i1+"/source", texts[0]);
break;
}
}
if(_errs45 === errors){
if(data17.file !== undefined){
let data18 = data17.file;
const _errs46 = errors;
if(errors === _errs46){
if(typeof data18 === "string"){
if(data18.length > 4096 && [...data18].length > 4096){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/file", texts[34]);
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/source/file", texts[1]);
}
}
var valid8 = _errs46 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.line !== undefined){
let data19 = data17.line;
const _errs48 = errors;
if(!(((typeof data19 == "number") && (!(data19 % 1) && !isNaN(data19))) && (isFinite(data19)))){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/line", texts[3]);
}
if(errors === _errs48){
if((typeof data19 == "number") && (isFinite(data19))){
if(data19 > 9007199254740991 || isNaN(data19)){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/line", texts[4]);
}
else {
if(data19 < 1 || isNaN(data19)){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/line", texts[5]);
}
}
}
}
var valid8 = _errs48 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.column !== undefined){
let data20 = data17.column;
const _errs50 = errors;
if(!(((typeof data20 == "number") && (!(data20 % 1) && !isNaN(data20))) && (isFinite(data20)))){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/column", texts[3]);
}
if(errors === _errs50){
if((typeof data20 == "number") && (isFinite(data20))){
if(data20 > 9007199254740991 || isNaN(data20)){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/column", texts[4]);
}
else {
if(data20 < 1 || isNaN(data20)){
return refuse(validate21, instancePath+"/resources/" + i1+"/source/column", texts[5]);
}
}
}
}
var valid8 = _errs50 === errors;
}
else {
var valid8 = true;
}
}
}
}
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1+"/source", texts[15]);
}
}
var valid4 = _errs43 === errors;
}
else {
var valid4 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate21, instancePath+"/resources/" + i1, texts[15]);
}
}
var valid3 = _errs18 === errors;
if(!valid3){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+"/resources", texts[11]);
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.elsewhere !== undefined){
let data21 = data.elsewhere;
const _errs52 = errors;
if(errors === _errs52){
if(Array.isArray(data21)){
if(data21.length > 20000){
return refuse(validate21, instancePath+"/elsewhere", texts[51]);
}
else {
var valid9 = true;
const len3 = data21.length;
for(let i3=0; i3<len3; i3++){
let data22 = data21[i3];
const _errs54 = errors;
if(errors === _errs54){
if(isTable(data22)){
let missing3;
if(((data22.id === undefined) && (missing3 = "id")) || ((data22.instance === undefined) && (missing3 = "instance"))){
return refuse(validate21, instancePath+"/elsewhere/" + i3, lacking(missing3));
}
else {
const _errs56 = errors;
for(const key5 in data22){
if(!((key5 === "id") || (key5 === "instance"))){
return refuse(validate21, instancePath+"/elsewhere/" + i3, texts[0]);
break;
}
}
if(_errs56 === errors){
if(data22.id !== undefined){
let data23 = data22.id;
const _errs57 = errors;
if(errors === _errs57){
if(typeof data23 === "string"){
if(data23.length > 4200 && [...data23].length > 4200){
return refuse(validate21, instancePath+"/elsewhere/" + i3+"/id", texts[52]);
}
else {
if(data23.length < 6 && [...data23].length < 3){
return refuse(validate21, instancePath+"/elsewhere/" + i3+"/id", texts[53]);
}
}
}
else {
return refuse(validate21, instancePath+"/elsewhere/" + i3+"/id", texts[1]);
}
}
var valid10 = _errs57 === errors;
}
else {
var valid10 = true;
}
if(valid10){
if(data22.instance !== undefined){
let data24 = data22.instance;
const _errs59 = errors;
if(errors === _errs59){
if(typeof data24 === "string"){
if(!pattern10.test(data24)){
return refuse(validate21, instancePath+"/elsewhere/" + i3+"/instance", "must match pattern \""+"^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$"+"\"");
}
}
else {
return refuse(validate21, instancePath+"/elsewhere/" + i3+"/instance", texts[1]);
}
}
var valid10 = _errs59 === errors;
}
else {
var valid10 = true;
}
}
}
}
}
else {
return refuse(validate21, instancePath+"/elsewhere/" + i3, texts[15]);
}
}
var valid9 = _errs54 === errors;
if(!valid9){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+"/elsewhere", texts[11]);
}
}
var valid0 = _errs52 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prepares !== undefined){
let data25 = data.prepares;
const _errs61 = errors;
if(errors === _errs61){
if(typeof data25 === "string"){
if(!pattern5.test(data25)){
return refuse(validate21, instancePath+"/prepares", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate21, instancePath+"/prepares", texts[1]);
}
}
var valid0 = _errs61 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.secrets !== undefined){
let data26 = data.secrets;
const _errs63 = errors;
if(errors === _errs63){
if(Array.isArray(data26)){
if(data26.length > 1000){
return refuse(validate21, instancePath+"/secrets", texts[23]);
}
else {
var valid11 = true;
const len4 = data26.length;
for(let i4=0; i4<len4; i4++){
let data27 = data26[i4];
const _errs65 = errors;
if(errors === _errs65){
if(isTable(data27)){
let missing4;
if(((data27.name === undefined) && (missing4 = "name")) || ((data27.version === undefined) && (missing4 = "version"))){
return refuse(validate21, instancePath+"/secrets/" + i4, lacking(missing4));
}
else {
const _errs67 = errors;
for(const key6 in data27){
if(!((key6 === "name") || (key6 === "version"))){
return refuse(validate21, instancePath+"/secrets/" + i4, texts[0]);
break;
}
}
if(_errs67 === errors){
if(data27.name !== undefined){
let data28 = data27.name;
const _errs68 = errors;
if(errors === _errs68){
if(typeof data28 === "string"){
if(!pattern12.test(data28)){
return refuse(validate21, instancePath+"/secrets/" + i4+"/name", "must match pattern \""+"^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$"+"\"");
}
else {
if(data28.length > 200 && [...data28].length > 200){
return refuse(validate21, instancePath+"/secrets/" + i4+"/name", texts[20]);
}
}
}
else {
return refuse(validate21, instancePath+"/secrets/" + i4+"/name", texts[1]);
}
}
var valid12 = _errs68 === errors;
}
else {
var valid12 = true;
}
if(valid12){
if(data27.version !== undefined){
let data29 = data27.version;
const _errs70 = errors;
if(!(((typeof data29 == "number") && (!(data29 % 1) && !isNaN(data29))) && (isFinite(data29)))){
return refuse(validate21, instancePath+"/secrets/" + i4+"/version", texts[3]);
}
if(errors === _errs70){
if((typeof data29 == "number") && (isFinite(data29))){
if(data29 > 9007199254740991 || isNaN(data29)){
return refuse(validate21, instancePath+"/secrets/" + i4+"/version", texts[4]);
}
else {
if(data29 < 1 || isNaN(data29)){
return refuse(validate21, instancePath+"/secrets/" + i4+"/version", texts[5]);
}
}
}
}
var valid12 = _errs70 === errors;
}
else {
var valid12 = true;
}
}
}
}
}
else {
return refuse(validate21, instancePath+"/secrets/" + i4, texts[15]);
}
}
var valid11 = _errs65 === errors;
if(!valid11){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+"/secrets", texts[11]);
}
}
var valid0 = _errs63 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate21, instancePath, texts[15]);
}
}
validate21.errors = vErrors;
return errors === 0;
}

export const params_absent = validate24;
const schema34 = {};
const pattern35 = new RegExp("^\\/([^/\\0]+(\\/[^/\\0]+)*)?$", "u");

function validate24(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.recursive === undefined){
data.recursive = false;
}
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate24, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "path") || (key0 === "recursive"))){
return refuse(validate24, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate24, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate24, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate24, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs4 = errors;
if(typeof data.recursive !== "boolean"){
return refuse(validate24, instancePath+"/recursive", texts[22]);
}
var valid0 = _errs4 === errors;
}
}
}
}
else {
return refuse(validate24, instancePath, texts[15]);
}
}
validate24.errors = vErrors;
return errors === 0;
}

export const params_alternatives = validate25;
const schema35 = {};
const pattern36 = new RegExp("^[A-Za-z0-9][A-Za-z0-9._+-]*$", "u");

function validate25(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.path === undefined) && (missing0 = "path"))){
return refuse(validate25, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "name") || (key0 === "path"))){
return refuse(validate25, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern36.test(data0)){
return refuse(validate25, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9][A-Za-z0-9._+-]*$"+"\"");
}
else {
if(data0.length > 100 && [...data0].length > 100){
return refuse(validate25, instancePath+"/name", texts[54]);
}
}
}
else {
return refuse(validate25, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data1 = data.path;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern35.test(data1)){
return refuse(validate25, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data1.length > 4096 && [...data1].length > 4096){
return refuse(validate25, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate25, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate25, instancePath, texts[15]);
}
}
validate25.errors = vErrors;
return errors === 0;
}

export const params_aptRepository = validate26;
const schema36 = {"properties":{"name":0,"uris":0,"suites":0,"components":0,"types":0,"architectures":0,"key":0,"keyFile":0,"trusted":0}};
const pattern38 = new RegExp("^[a-z0-9][a-z0-9_-]{0,63}$", "u");
const pattern39 = new RegExp("^(https?:\\/\\/[^\\s/@]+(\\/\\S*)?|file:\\/\\S*)$", "u");
const pattern40 = new RegExp("^[A-Za-z0-9._/+~:-]+$", "u");
const pattern43 = new RegExp("^\\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\\r?\\n[\\s\\S]+-----END PGP PUBLIC KEY BLOCK-----\\s*$", "u");

function validate26(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.components === undefined){
data.components = [];
}
if(data.types === undefined){
data.types = ["deb"];
}
if(data.architectures === undefined){
data.architectures = [];
}
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.uris === undefined) && (missing0 = "uris"))) || ((data.suites === undefined) && (missing0 = "suites"))){
return refuse(validate26, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema36.properties, key0))){
return refuse(validate26, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern38.test(data0)){
return refuse(validate26, instancePath+"/name", "must match pattern \""+"^[a-z0-9][a-z0-9_-]{0,63}$"+"\"");
}
}
else {
return refuse(validate26, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.uris !== undefined){
let data1 = data.uris;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 20){
return refuse(validate26, instancePath+"/uris", texts[55]);
}
else {
if(data1.length < 1){
return refuse(validate26, instancePath+"/uris", texts[28]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern39.test(data2)){
return refuse(validate26, instancePath+"/uris/" + i0, "must match pattern \""+"^(https?:\\/\\/[^\\s/@]+(\\/\\S*)?|file:\\/\\S*)$"+"\"");
}
else {
if(data2.length > 1024 && [...data2].length > 1024){
return refuse(validate26, instancePath+"/uris/" + i0, texts[38]);
}
}
}
else {
return refuse(validate26, instancePath+"/uris/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate26, instancePath+"/uris", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.suites !== undefined){
let data3 = data.suites;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 20){
return refuse(validate26, instancePath+"/suites", texts[55]);
}
else {
if(data3.length < 1){
return refuse(validate26, instancePath+"/suites", texts[28]);
}
else {
var valid2 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern40.test(data4)){
return refuse(validate26, instancePath+"/suites/" + i1, "must match pattern \""+"^[A-Za-z0-9._/+~:-]+$"+"\"");
}
else {
if(data4.length > 200 && [...data4].length > 200){
return refuse(validate26, instancePath+"/suites/" + i1, texts[20]);
}
}
}
else {
return refuse(validate26, instancePath+"/suites/" + i1, texts[1]);
}
}
var valid2 = _errs10 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
return refuse(validate26, instancePath+"/suites", texts[11]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data5 = data.components;
const _errs12 = errors;
if(errors === _errs12){
if(Array.isArray(data5)){
if(data5.length > 50){
return refuse(validate26, instancePath+"/components", texts[56]);
}
else {
var valid3 = true;
const len2 = data5.length;
for(let i2=0; i2<len2; i2++){
let data6 = data5[i2];
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(!pattern40.test(data6)){
return refuse(validate26, instancePath+"/components/" + i2, "must match pattern \""+"^[A-Za-z0-9._/+~:-]+$"+"\"");
}
else {
if(data6.length > 200 && [...data6].length > 200){
return refuse(validate26, instancePath+"/components/" + i2, texts[20]);
}
}
}
else {
return refuse(validate26, instancePath+"/components/" + i2, texts[1]);
}
}
var valid3 = _errs14 === errors;
if(!valid3){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+"/components", texts[11]);
}
}
var valid0 = _errs12 === errors;
if(valid0){
let data7 = data.types;
const _errs16 = errors;
if(errors === _errs16){
if(Array.isArray(data7)){
if(data7.length < 1){
return refuse(validate26, instancePath+"/types", texts[28]);
}
else {
var valid4 = true;
const len3 = data7.length;
for(let i3=0; i3<len3; i3++){
let data8 = data7[i3];
const _errs18 = errors;
if(typeof data8 !== "string"){
return refuse(validate26, instancePath+"/types/" + i3, texts[1]);
}
if(!((data8 === "deb") || (data8 === "deb-src"))){
return refuse(validate26, instancePath+"/types/" + i3, texts[35]);
}
var valid4 = _errs18 === errors;
if(!valid4){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+"/types", texts[11]);
}
}
var valid0 = _errs16 === errors;
if(valid0){
let data9 = data.architectures;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data9)){
if(data9.length > 20){
return refuse(validate26, instancePath+"/architectures", texts[55]);
}
else {
var valid5 = true;
const len4 = data9.length;
for(let i4=0; i4<len4; i4++){
let data10 = data9[i4];
const _errs22 = errors;
if(errors === _errs22){
if(typeof data10 === "string"){
if(!pattern40.test(data10)){
return refuse(validate26, instancePath+"/architectures/" + i4, "must match pattern \""+"^[A-Za-z0-9._/+~:-]+$"+"\"");
}
else {
if(data10.length > 200 && [...data10].length > 200){
return refuse(validate26, instancePath+"/architectures/" + i4, texts[20]);
}
}
}
else {
return refuse(validate26, instancePath+"/architectures/" + i4, texts[1]);
}
}
var valid5 = _errs22 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+"/architectures", texts[11]);
}
}
var valid0 = _errs20 === errors;
if(valid0){
if(data.key !== undefined){
let data11 = data.key;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data11 === "string"){
if(!pattern43.test(data11)){
return refuse(validate26, instancePath+"/key", "must match pattern \""+"^\\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\\r?\\n[\\s\\S]+-----END PGP PUBLIC KEY BLOCK-----\\s*$"+"\"");
}
else {
if(data11.length > 200000 && [...data11].length > 200000){
return refuse(validate26, instancePath+"/key", texts[57]);
}
}
}
else {
return refuse(validate26, instancePath+"/key", texts[1]);
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.keyFile !== undefined){
let data12 = data.keyFile;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data12 === "string"){
if(!pattern35.test(data12)){
return refuse(validate26, instancePath+"/keyFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data12.length > 4096 && [...data12].length > 4096){
return refuse(validate26, instancePath+"/keyFile", texts[34]);
}
}
}
else {
return refuse(validate26, instancePath+"/keyFile", texts[1]);
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.trusted !== undefined){
let data13 = data.trusted;
const _errs28 = errors;
if(typeof data13 !== "boolean"){
return refuse(validate26, instancePath+"/trusted", texts[22]);
}
if(true !== data13){
return refuse(validate26, instancePath+"/trusted", texts[2]);
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate26, instancePath, texts[15]);
}
}
validate26.errors = vErrors;
return errors === 0;
}

export const params_artifact = validate27;
const schema37 = {"properties":{"path":0,"version":0,"sha256":0,"url":0,"headers":0,"format":0,"as":0,"mode":0,"strip":0,"link":0,"keep":0,"previous":0,"owner":0,"group":0,"setuid":0,"maxBytes":0,"maxEntries":0,"timeoutMs":0}};
const pattern46 = new RegExp("^[A-Za-z0-9_][A-Za-z0-9._+~-]*$", "u");
const pattern48 = new RegExp("^https?:\\/\\/[^\\s/@]+\\/\\S*$", "u");
const pattern49 = new RegExp("^[A-Za-z0-9-]{1,100}$", "u");
const pattern52 = new RegExp("^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$", "u");

function validate27(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.headers === undefined){
data.headers = {};
}
if(data.mode === undefined){
data.mode = 493;
}
if(data.strip === undefined){
data.strip = 0;
}
if(data.link === undefined){
data.link = true;
}
if(data.keep === undefined){
data.keep = 2;
}
if(data.previous === undefined){
data.previous = [];
}
if(data.owner === undefined){
data.owner = "root";
}
if(data.group === undefined){
data.group = "root";
}
if(data.setuid === undefined){
data.setuid = false;
}
if(data.maxBytes === undefined){
data.maxBytes = 4294967296;
}
if(data.maxEntries === undefined){
data.maxEntries = 100000;
}
if(data.timeoutMs === undefined){
data.timeoutMs = 1800000;
}
let missing0;
if((((data.path === undefined) && (missing0 = "path")) || ((data.version === undefined) && (missing0 = "version"))) || ((data.sha256 === undefined) && (missing0 = "sha256"))){
return refuse(validate27, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema37.properties, key0))){
return refuse(validate27, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate27, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate27, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate27, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
let data1 = data.version;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern46.test(data1)){
return refuse(validate27, instancePath+"/version", "must match pattern \""+"^[A-Za-z0-9_][A-Za-z0-9._+~-]*$"+"\"");
}
else {
if(data1.length > 200 && [...data1].length > 200){
return refuse(validate27, instancePath+"/version", texts[20]);
}
}
}
else {
return refuse(validate27, instancePath+"/version", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sha256 !== undefined){
let data2 = data.sha256;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern5.test(data2)){
return refuse(validate27, instancePath+"/sha256", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate27, instancePath+"/sha256", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data3 = data.url;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern48.test(data3)){
return refuse(validate27, instancePath+"/url", "must match pattern \""+"^https?:\\/\\/[^\\s/@]+\\/\\S*$"+"\"");
}
else {
if(data3.length > 4096 && [...data3].length > 4096){
return refuse(validate27, instancePath+"/url", texts[34]);
}
}
}
else {
return refuse(validate27, instancePath+"/url", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.headers;
const _errs10 = errors;
if(errors === _errs10){
if(isTable(data4)){
for(const key1 in data4){
const _errs12 = errors;
if(errors === _errs12){
if(typeof key1 === "string"){
if(!pattern49.test(key1)){
vErrors = noted(vErrors, instancePath+"/headers", "must match pattern \""+"^[A-Za-z0-9-]{1,100}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/headers", texts[1]);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/headers", texts[50]);
errors++;
validate27.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data4){
let data5 = data4[key2];
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(data5.length > 8192 && [...data5].length > 8192){
return refuse(validate27, instancePath+"/headers/" + key2.replace(/[~/]/g, escaped), texts[47]);
}
}
else {
return refuse(validate27, instancePath+"/headers/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid2 = _errs15 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate27, instancePath+"/headers", texts[15]);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.format !== undefined){
let data6 = data.format;
const _errs17 = errors;
if(typeof data6 !== "string"){
return refuse(validate27, instancePath+"/format", texts[1]);
}
if(!(((((((data6 === "tar") || (data6 === "tar.gz")) || (data6 === "tar.xz")) || (data6 === "tar.zst")) || (data6 === "zip")) || (data6 === "deb")) || (data6 === "file"))){
return refuse(validate27, instancePath+"/format", texts[35]);
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.as !== undefined){
let data7 = data.as;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data7 === "string"){
if(!pattern46.test(data7)){
return refuse(validate27, instancePath+"/as", "must match pattern \""+"^[A-Za-z0-9_][A-Za-z0-9._+~-]*$"+"\"");
}
else {
if(data7.length > 200 && [...data7].length > 200){
return refuse(validate27, instancePath+"/as", texts[20]);
}
}
}
else {
return refuse(validate27, instancePath+"/as", texts[1]);
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data8 = data.mode;
const _errs21 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
return refuse(validate27, instancePath+"/mode", texts[3]);
}
if(errors === _errs21){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 4095 || isNaN(data8)){
return refuse(validate27, instancePath+"/mode", texts[58]);
}
else {
if(data8 < 0 || isNaN(data8)){
return refuse(validate27, instancePath+"/mode", texts[6]);
}
}
}
}
var valid0 = _errs21 === errors;
if(valid0){
let data9 = data.strip;
const _errs23 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
return refuse(validate27, instancePath+"/strip", texts[3]);
}
if(errors === _errs23){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 10 || isNaN(data9)){
return refuse(validate27, instancePath+"/strip", texts[59]);
}
else {
if(data9 < 0 || isNaN(data9)){
return refuse(validate27, instancePath+"/strip", texts[6]);
}
}
}
}
var valid0 = _errs23 === errors;
if(valid0){
const _errs25 = errors;
if(typeof data.link !== "boolean"){
return refuse(validate27, instancePath+"/link", texts[22]);
}
var valid0 = _errs25 === errors;
if(valid0){
let data11 = data.keep;
const _errs27 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
return refuse(validate27, instancePath+"/keep", texts[3]);
}
if(errors === _errs27){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 100 || isNaN(data11)){
return refuse(validate27, instancePath+"/keep", texts[60]);
}
else {
if(data11 < 1 || isNaN(data11)){
return refuse(validate27, instancePath+"/keep", texts[5]);
}
}
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data12 = data.previous;
const _errs29 = errors;
if(errors === _errs29){
if(Array.isArray(data12)){
if(data12.length > 100){
return refuse(validate27, instancePath+"/previous", texts[61]);
}
else {
var valid3 = true;
const len0 = data12.length;
for(let i0=0; i0<len0; i0++){
let data13 = data12[i0];
const _errs31 = errors;
if(errors === _errs31){
if(typeof data13 === "string"){
if(!pattern5.test(data13)){
return refuse(validate27, instancePath+"/previous/" + i0, "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate27, instancePath+"/previous/" + i0, texts[1]);
}
}
var valid3 = _errs31 === errors;
if(!valid3){
break;
}
}
}
}
else {
return refuse(validate27, instancePath+"/previous", texts[11]);
}
}
var valid0 = _errs29 === errors;
if(valid0){
let data14 = data.owner;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data14 === "string"){
if(!pattern52.test(data14)){
return refuse(validate27, instancePath+"/owner", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate27, instancePath+"/owner", texts[1]);
}
}
var valid0 = _errs33 === errors;
if(valid0){
let data15 = data.group;
const _errs35 = errors;
if(errors === _errs35){
if(typeof data15 === "string"){
if(!pattern52.test(data15)){
return refuse(validate27, instancePath+"/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate27, instancePath+"/group", texts[1]);
}
}
var valid0 = _errs35 === errors;
if(valid0){
const _errs37 = errors;
if(typeof data.setuid !== "boolean"){
return refuse(validate27, instancePath+"/setuid", texts[22]);
}
var valid0 = _errs37 === errors;
if(valid0){
let data17 = data.maxBytes;
const _errs39 = errors;
if(!(((typeof data17 == "number") && (!(data17 % 1) && !isNaN(data17))) && (isFinite(data17)))){
return refuse(validate27, instancePath+"/maxBytes", texts[3]);
}
if(errors === _errs39){
if((typeof data17 == "number") && (isFinite(data17))){
if(data17 > 1099511627776 || isNaN(data17)){
return refuse(validate27, instancePath+"/maxBytes", texts[62]);
}
else {
if(data17 < 1 || isNaN(data17)){
return refuse(validate27, instancePath+"/maxBytes", texts[5]);
}
}
}
}
var valid0 = _errs39 === errors;
if(valid0){
let data18 = data.maxEntries;
const _errs41 = errors;
if(!(((typeof data18 == "number") && (!(data18 % 1) && !isNaN(data18))) && (isFinite(data18)))){
return refuse(validate27, instancePath+"/maxEntries", texts[3]);
}
if(errors === _errs41){
if((typeof data18 == "number") && (isFinite(data18))){
if(data18 > 1000000 || isNaN(data18)){
return refuse(validate27, instancePath+"/maxEntries", texts[63]);
}
else {
if(data18 < 1 || isNaN(data18)){
return refuse(validate27, instancePath+"/maxEntries", texts[5]);
}
}
}
}
var valid0 = _errs41 === errors;
if(valid0){
let data19 = data.timeoutMs;
const _errs43 = errors;
if(!(((typeof data19 == "number") && (!(data19 % 1) && !isNaN(data19))) && (isFinite(data19)))){
return refuse(validate27, instancePath+"/timeoutMs", texts[3]);
}
if(errors === _errs43){
if((typeof data19 == "number") && (isFinite(data19))){
if(data19 > 86400000 || isNaN(data19)){
return refuse(validate27, instancePath+"/timeoutMs", texts[44]);
}
else {
if(data19 < 1000 || isNaN(data19)){
return refuse(validate27, instancePath+"/timeoutMs", texts[13]);
}
}
}
}
var valid0 = _errs43 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate27, instancePath, texts[15]);
}
}
validate27.errors = vErrors;
return errors === 0;
}

export const params_assert = validate28;
const schema38 = {"properties":{"name":0,"command":0,"path":0,"fact":0,"equals":0,"atLeast":0,"atMost":0,"contains":0,"warning":0,"hint":0}};
const pattern55 = new RegExp("^[a-zA-Z]\\w*(\\.\\w+)*$", "u");

function validate28(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.hint === undefined) && (missing0 = "hint"))){
return refuse(validate28, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema38.properties, key0))){
return refuse(validate28, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate28, instancePath+"/name", texts[20]);
}
else {
if(data0.length < 1){
return refuse(validate28, instancePath+"/name", texts[18]);
}
}
}
else {
return refuse(validate28, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
let data1 = data.command;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 256){
return refuse(validate28, instancePath+"/command", texts[39]);
}
else {
if(data1.length < 1){
return refuse(validate28, instancePath+"/command", texts[28]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 65536 && [...data2].length > 65536){
return refuse(validate28, instancePath+"/command/" + i0, texts[21]);
}
}
else {
return refuse(validate28, instancePath+"/command/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate28, instancePath+"/command", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data3 = data.path;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern35.test(data3)){
return refuse(validate28, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data3.length > 4096 && [...data3].length > 4096){
return refuse(validate28, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate28, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fact !== undefined){
let data4 = data.fact;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern55.test(data4)){
return refuse(validate28, instancePath+"/fact", "must match pattern \""+"^[a-zA-Z]\\w*(\\.\\w+)*$"+"\"");
}
else {
if(data4.length > 256 && [...data4].length > 256){
return refuse(validate28, instancePath+"/fact", texts[36]);
}
}
}
else {
return refuse(validate28, instancePath+"/fact", texts[1]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.equals !== undefined){
let data5 = data.equals;
const _errs12 = errors;
const _errs13 = errors;
let valid2 = false;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4096 && [...data5].length > 4096){
vErrors = noted(vErrors, instancePath+"/equals", texts[34]);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/equals", texts[1]);
errors++;
}
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
const _errs16 = errors;
if(!((typeof data5 == "number") && (isFinite(data5)))){
vErrors = noted(vErrors, instancePath+"/equals", texts[14]);
errors++;
}
var _valid0 = _errs16 === errors;
valid2 = valid2 || _valid0;
const _errs18 = errors;
if(typeof data5 !== "boolean"){
vErrors = noted(vErrors, instancePath+"/equals", texts[22]);
errors++;
}
var _valid0 = _errs18 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
vErrors = noted(vErrors, instancePath+"/equals", texts[8]);
errors++;
validate28.errors = vErrors;
return false;
}
else {
errors = _errs13;
if(vErrors !== null){
if(_errs13){
vErrors.length = _errs13;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.atLeast !== undefined){
let data6 = data.atLeast;
const _errs20 = errors;
if(!((typeof data6 == "number") && (isFinite(data6)))){
return refuse(validate28, instancePath+"/atLeast", texts[14]);
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.atMost !== undefined){
let data7 = data.atMost;
const _errs22 = errors;
if(!((typeof data7 == "number") && (isFinite(data7)))){
return refuse(validate28, instancePath+"/atMost", texts[14]);
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.contains !== undefined){
let data8 = data.contains;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data8 === "string"){
if(data8.length > 4096 && [...data8].length > 4096){
return refuse(validate28, instancePath+"/contains", texts[34]);
}
else {
if(data8.length < 1){
return refuse(validate28, instancePath+"/contains", texts[18]);
}
}
}
else {
return refuse(validate28, instancePath+"/contains", texts[1]);
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.warning !== undefined){
let data9 = data.warning;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(data9.length > 500 && [...data9].length > 500){
return refuse(validate28, instancePath+"/warning", texts[26]);
}
else {
if(data9.length < 1){
return refuse(validate28, instancePath+"/warning", texts[18]);
}
}
}
else {
return refuse(validate28, instancePath+"/warning", texts[1]);
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hint !== undefined){
let data10 = data.hint;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data10 === "string"){
if(data10.length > 1024 && [...data10].length > 1024){
return refuse(validate28, instancePath+"/hint", texts[38]);
}
else {
if(data10.length < 1){
return refuse(validate28, instancePath+"/hint", texts[18]);
}
}
}
else {
return refuse(validate28, instancePath+"/hint", texts[1]);
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate28, instancePath, texts[15]);
}
}
validate28.errors = vErrors;
return errors === 0;
}

export const params_authorizedKey = validate29;
const schema39 = {};
const pattern56 = new RegExp("^[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?$", "u");
const pattern57 = new RegExp("^\\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \\t]+([^\\n\\r]*\\S))?\\s*$", "u");
const pattern58 = new RegExp("^[^\\n\\r]*\\S$", "u");

function validate29(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.user === undefined) && (missing0 = "user")) || ((data.key === undefined) && (missing0 = "key"))){
return refuse(validate29, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((key0 === "user") || (key0 === "key")) || (key0 === "options")) || (key0 === "exclusive"))){
return refuse(validate29, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.user !== undefined){
let data0 = data.user;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern56.test(data0)){
return refuse(validate29, instancePath+"/user", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?$"+"\"");
}
}
else {
return refuse(validate29, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data1 = data.key;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern57.test(data1)){
return refuse(validate29, instancePath+"/key", "must match pattern \""+"^\\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \\t]+([^\\n\\r]*\\S))?\\s*$"+"\"");
}
else {
if(data1.length > 20000 && [...data1].length > 20000){
return refuse(validate29, instancePath+"/key", texts[64]);
}
}
}
else {
return refuse(validate29, instancePath+"/key", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data2 = data.options;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern58.test(data2)){
return refuse(validate29, instancePath+"/options", "must match pattern \""+"^[^\\n\\r]*\\S$"+"\"");
}
else {
if(data2.length > 5000 && [...data2].length > 5000){
return refuse(validate29, instancePath+"/options", texts[65]);
}
}
}
else {
return refuse(validate29, instancePath+"/options", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.exclusive !== undefined){
let data3 = data.exclusive;
const _errs8 = errors;
if(errors === _errs8){
if(isTable(data3)){
if(data3.except === undefined){
data3.except = [];
}
const _errs10 = errors;
for(const key1 in data3){
if(!(key1 === "except")){
return refuse(validate29, instancePath+"/exclusive", texts[0]);
break;
}
}
if(_errs10 === errors){
let data4 = data3.except;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
if(data4.length > 100){
return refuse(validate29, instancePath+"/exclusive/except", texts[61]);
}
else {
var valid2 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs13 = errors;
if(errors === _errs13){
if(typeof data5 === "string"){
if(!pattern57.test(data5)){
return refuse(validate29, instancePath+"/exclusive/except/" + i0, "must match pattern \""+"^\\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \\t]+([^\\n\\r]*\\S))?\\s*$"+"\"");
}
else {
if(data5.length > 20000 && [...data5].length > 20000){
return refuse(validate29, instancePath+"/exclusive/except/" + i0, texts[64]);
}
}
}
else {
return refuse(validate29, instancePath+"/exclusive/except/" + i0, texts[1]);
}
}
var valid2 = _errs13 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate29, instancePath+"/exclusive/except", texts[11]);
}
}
}
}
else {
return refuse(validate29, instancePath+"/exclusive", texts[15]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
return refuse(validate29, instancePath, texts[15]);
}
}
validate29.errors = vErrors;
return errors === 0;
}

export const params_certificate = validate30;
const schema40 = {"properties":{"path":0,"keyPath":0,"pair":0,"authority":0,"from":0,"trusted":0,"names":0,"usages":0,"keyType":0,"days":0,"renewDays":0,"ports":0,"owner":0,"group":0,"mode":0,"keyMode":0}};
const pattern62 = new RegExp("^(\\*\\.)?[A-Za-z0-9_:]([A-Za-z0-9._:-]*[A-Za-z0-9])?$", "u");

function validate30(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.names === undefined){
data.names = [];
}
if(data.usages === undefined){
data.usages = ["server"];
}
if(data.keyType === undefined){
data.keyType = "ec";
}
if(data.days === undefined){
data.days = 90;
}
if(data.owner === undefined){
data.owner = "root";
}
if(data.group === undefined){
data.group = "root";
}
if(data.mode === undefined){
data.mode = 420;
}
if(data.keyMode === undefined){
data.keyMode = 384;
}
let missing0;
if(((data.path === undefined) && (missing0 = "path")) || ((data.keyPath === undefined) && (missing0 = "keyPath"))){
return refuse(validate30, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema40.properties, key0))){
return refuse(validate30, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate30, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate30, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate30, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.keyPath !== undefined){
let data1 = data.keyPath;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern35.test(data1)){
return refuse(validate30, instancePath+"/keyPath", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data1.length > 4096 && [...data1].length > 4096){
return refuse(validate30, instancePath+"/keyPath", texts[34]);
}
}
}
else {
return refuse(validate30, instancePath+"/keyPath", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pair !== undefined){
let data2 = data.pair;
const _errs6 = errors;
if(errors === _errs6){
if(isTable(data2)){
let missing1;
if(((data2.certificate === undefined) && (missing1 = "certificate")) || ((data2.key === undefined) && (missing1 = "key"))){
return refuse(validate30, instancePath+"/pair", lacking(missing1));
}
else {
const _errs8 = errors;
for(const key1 in data2){
if(!((key1 === "certificate") || (key1 === "key"))){
return refuse(validate30, instancePath+"/pair", texts[0]);
break;
}
}
if(_errs8 === errors){
if(data2.certificate !== undefined){
let data3 = data2.certificate;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 100000 && [...data3].length > 100000){
return refuse(validate30, instancePath+"/pair/certificate", texts[66]);
}
else {
if(data3.length < 1){
return refuse(validate30, instancePath+"/pair/certificate", texts[18]);
}
}
}
else {
return refuse(validate30, instancePath+"/pair/certificate", texts[1]);
}
}
var valid1 = _errs9 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data2.key !== undefined){
let data4 = data2.key;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(data4.length > 100000 && [...data4].length > 100000){
return refuse(validate30, instancePath+"/pair/key", texts[66]);
}
else {
if(data4.length < 1){
return refuse(validate30, instancePath+"/pair/key", texts[18]);
}
}
}
else {
return refuse(validate30, instancePath+"/pair/key", texts[1]);
}
}
var valid1 = _errs11 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
else {
return refuse(validate30, instancePath+"/pair", texts[15]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.authority !== undefined){
let data5 = data.authority;
const _errs13 = errors;
if(errors === _errs13){
if(isTable(data5)){
let missing2;
if(((data5.certificate === undefined) && (missing2 = "certificate")) || ((data5.key === undefined) && (missing2 = "key"))){
return refuse(validate30, instancePath+"/authority", lacking(missing2));
}
else {
const _errs15 = errors;
for(const key2 in data5){
if(!((key2 === "certificate") || (key2 === "key"))){
return refuse(validate30, instancePath+"/authority", texts[0]);
break;
}
}
if(_errs15 === errors){
if(data5.certificate !== undefined){
let data6 = data5.certificate;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data6 === "string"){
if(data6.length > 100000 && [...data6].length > 100000){
return refuse(validate30, instancePath+"/authority/certificate", texts[66]);
}
else {
if(data6.length < 1){
return refuse(validate30, instancePath+"/authority/certificate", texts[18]);
}
}
}
else {
return refuse(validate30, instancePath+"/authority/certificate", texts[1]);
}
}
var valid2 = _errs16 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data5.key !== undefined){
let data7 = data5.key;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data7 === "string"){
if(data7.length > 100000 && [...data7].length > 100000){
return refuse(validate30, instancePath+"/authority/key", texts[66]);
}
else {
if(data7.length < 1){
return refuse(validate30, instancePath+"/authority/key", texts[18]);
}
}
}
else {
return refuse(validate30, instancePath+"/authority/key", texts[1]);
}
}
var valid2 = _errs18 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
else {
return refuse(validate30, instancePath+"/authority", texts[15]);
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.from !== undefined){
let data8 = data.from;
const _errs20 = errors;
if(typeof data8 !== "string"){
return refuse(validate30, instancePath+"/from", texts[1]);
}
if("controller" !== data8){
return refuse(validate30, instancePath+"/from", texts[2]);
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.trusted !== undefined){
let data9 = data.trusted;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data9 === "string"){
if(data9.length > 100000 && [...data9].length > 100000){
return refuse(validate30, instancePath+"/trusted", texts[66]);
}
}
else {
return refuse(validate30, instancePath+"/trusted", texts[1]);
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data10 = data.names;
const _errs24 = errors;
if(errors === _errs24){
if(Array.isArray(data10)){
if(data10.length > 100){
return refuse(validate30, instancePath+"/names", texts[61]);
}
else {
var valid3 = true;
const len0 = data10.length;
for(let i0=0; i0<len0; i0++){
let data11 = data10[i0];
const _errs26 = errors;
if(errors === _errs26){
if(typeof data11 === "string"){
if(!pattern62.test(data11)){
return refuse(validate30, instancePath+"/names/" + i0, "must match pattern \""+"^(\\*\\.)?[A-Za-z0-9_:]([A-Za-z0-9._:-]*[A-Za-z0-9])?$"+"\"");
}
else {
if(data11.length > 253 && [...data11].length > 253){
return refuse(validate30, instancePath+"/names/" + i0, texts[40]);
}
}
}
else {
return refuse(validate30, instancePath+"/names/" + i0, texts[1]);
}
}
var valid3 = _errs26 === errors;
if(!valid3){
break;
}
}
}
}
else {
return refuse(validate30, instancePath+"/names", texts[11]);
}
}
var valid0 = _errs24 === errors;
if(valid0){
let data12 = data.usages;
const _errs28 = errors;
if(errors === _errs28){
if(Array.isArray(data12)){
if(data12.length < 1){
return refuse(validate30, instancePath+"/usages", texts[28]);
}
else {
var valid4 = true;
const len1 = data12.length;
for(let i1=0; i1<len1; i1++){
let data13 = data12[i1];
const _errs30 = errors;
if(typeof data13 !== "string"){
return refuse(validate30, instancePath+"/usages/" + i1, texts[1]);
}
if(!((data13 === "server") || (data13 === "client"))){
return refuse(validate30, instancePath+"/usages/" + i1, texts[35]);
}
var valid4 = _errs30 === errors;
if(!valid4){
break;
}
}
}
}
else {
return refuse(validate30, instancePath+"/usages", texts[11]);
}
}
var valid0 = _errs28 === errors;
if(valid0){
let data14 = data.keyType;
const _errs32 = errors;
if(typeof data14 !== "string"){
return refuse(validate30, instancePath+"/keyType", texts[1]);
}
if(!(((data14 === "ec") || (data14 === "rsa")) || (data14 === "ed25519"))){
return refuse(validate30, instancePath+"/keyType", texts[35]);
}
var valid0 = _errs32 === errors;
if(valid0){
let data15 = data.days;
const _errs34 = errors;
if(!(((typeof data15 == "number") && (!(data15 % 1) && !isNaN(data15))) && (isFinite(data15)))){
return refuse(validate30, instancePath+"/days", texts[3]);
}
if(errors === _errs34){
if((typeof data15 == "number") && (isFinite(data15))){
if(data15 > 3650 || isNaN(data15)){
return refuse(validate30, instancePath+"/days", texts[67]);
}
else {
if(data15 < 1 || isNaN(data15)){
return refuse(validate30, instancePath+"/days", texts[5]);
}
}
}
}
var valid0 = _errs34 === errors;
if(valid0){
if(data.renewDays !== undefined){
let data16 = data.renewDays;
const _errs36 = errors;
if(!(((typeof data16 == "number") && (!(data16 % 1) && !isNaN(data16))) && (isFinite(data16)))){
return refuse(validate30, instancePath+"/renewDays", texts[3]);
}
if(errors === _errs36){
if((typeof data16 == "number") && (isFinite(data16))){
if(data16 > 3649 || isNaN(data16)){
return refuse(validate30, instancePath+"/renewDays", texts[68]);
}
else {
if(data16 < 1 || isNaN(data16)){
return refuse(validate30, instancePath+"/renewDays", texts[5]);
}
}
}
}
var valid0 = _errs36 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ports !== undefined){
let data17 = data.ports;
const _errs38 = errors;
if(errors === _errs38){
if(Array.isArray(data17)){
if(data17.length > 16){
return refuse(validate30, instancePath+"/ports", texts[37]);
}
else {
if(data17.length < 1){
return refuse(validate30, instancePath+"/ports", texts[28]);
}
else {
var valid5 = true;
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
let data18 = data17[i2];
const _errs40 = errors;
if(!(((typeof data18 == "number") && (!(data18 % 1) && !isNaN(data18))) && (isFinite(data18)))){
return refuse(validate30, instancePath+"/ports/" + i2, texts[3]);
}
if(errors === _errs40){
if((typeof data18 == "number") && (isFinite(data18))){
if(data18 > 65535 || isNaN(data18)){
return refuse(validate30, instancePath+"/ports/" + i2, texts[30]);
}
else {
if(data18 < 1 || isNaN(data18)){
return refuse(validate30, instancePath+"/ports/" + i2, texts[5]);
}
}
}
}
var valid5 = _errs40 === errors;
if(!valid5){
break;
}
}
}
}
}
else {
return refuse(validate30, instancePath+"/ports", texts[11]);
}
}
var valid0 = _errs38 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data19 = data.owner;
const _errs42 = errors;
if(errors === _errs42){
if(typeof data19 === "string"){
if(!pattern52.test(data19)){
return refuse(validate30, instancePath+"/owner", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate30, instancePath+"/owner", texts[1]);
}
}
var valid0 = _errs42 === errors;
if(valid0){
let data20 = data.group;
const _errs44 = errors;
if(errors === _errs44){
if(typeof data20 === "string"){
if(!pattern52.test(data20)){
return refuse(validate30, instancePath+"/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate30, instancePath+"/group", texts[1]);
}
}
var valid0 = _errs44 === errors;
if(valid0){
let data21 = data.mode;
const _errs46 = errors;
if(!(((typeof data21 == "number") && (!(data21 % 1) && !isNaN(data21))) && (isFinite(data21)))){
return refuse(validate30, instancePath+"/mode", texts[3]);
}
if(errors === _errs46){
if((typeof data21 == "number") && (isFinite(data21))){
if(data21 > 4095 || isNaN(data21)){
return refuse(validate30, instancePath+"/mode", texts[58]);
}
else {
if(data21 < 0 || isNaN(data21)){
return refuse(validate30, instancePath+"/mode", texts[6]);
}
}
}
}
var valid0 = _errs46 === errors;
if(valid0){
let data22 = data.keyMode;
const _errs48 = errors;
if(!(((typeof data22 == "number") && (!(data22 % 1) && !isNaN(data22))) && (isFinite(data22)))){
return refuse(validate30, instancePath+"/keyMode", texts[3]);
}
if(errors === _errs48){
if((typeof data22 == "number") && (isFinite(data22))){
if(data22 > 4095 || isNaN(data22)){
return refuse(validate30, instancePath+"/keyMode", texts[58]);
}
else {
if(data22 < 0 || isNaN(data22)){
return refuse(validate30, instancePath+"/keyMode", texts[6]);
}
}
}
}
var valid0 = _errs48 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate30, instancePath, texts[15]);
}
}
validate30.errors = vErrors;
return errors === 0;
}

export const params_command = validate31;
const schema41 = {"properties":{"name":0,"argv":0,"unless":0,"runOn":0,"creates":0,"timeoutMs":0,"user":0,"directory":0,"environment":0,"tty":0,"changesNothing":0,"onInterrupted":0}};
const pattern65 = new RegExp("^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$", "u");
const pattern69 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$", "u");

function validate31(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.timeoutMs === undefined){
data.timeoutMs = 300000;
}
if(data.tty === undefined){
data.tty = false;
}
if(data.onInterrupted === undefined){
data.onInterrupted = "fail";
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.argv === undefined) && (missing0 = "argv"))){
return refuse(validate31, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema41.properties, key0))){
return refuse(validate31, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate31, instancePath+"/name", texts[20]);
}
else {
if(data0.length < 1){
return refuse(validate31, instancePath+"/name", texts[18]);
}
}
}
else {
return refuse(validate31, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.argv !== undefined){
let data1 = data.argv;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 256){
return refuse(validate31, instancePath+"/argv", texts[39]);
}
else {
if(data1.length < 1){
return refuse(validate31, instancePath+"/argv", texts[28]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 65536 && [...data2].length > 65536){
return refuse(validate31, instancePath+"/argv/" + i0, texts[21]);
}
}
else {
return refuse(validate31, instancePath+"/argv/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate31, instancePath+"/argv", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unless !== undefined){
let data3 = data.unless;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 256){
return refuse(validate31, instancePath+"/unless", texts[39]);
}
else {
if(data3.length < 1){
return refuse(validate31, instancePath+"/unless", texts[28]);
}
else {
var valid2 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(data4.length > 65536 && [...data4].length > 65536){
return refuse(validate31, instancePath+"/unless/" + i1, texts[21]);
}
}
else {
return refuse(validate31, instancePath+"/unless/" + i1, texts[1]);
}
}
var valid2 = _errs10 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
return refuse(validate31, instancePath+"/unless", texts[11]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runOn !== undefined){
let data5 = data.runOn;
const _errs12 = errors;
if(errors === _errs12){
if(Array.isArray(data5)){
var valid3 = true;
const len2 = data5.length;
for(let i2=0; i2<len2; i2++){
let data6 = data5[i2];
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(!pattern65.test(data6)){
return refuse(validate31, instancePath+"/runOn/" + i2, "must match pattern \""+"^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$"+"\"");
}
else {
if(data6.length > 4200 && [...data6].length > 4200){
return refuse(validate31, instancePath+"/runOn/" + i2, texts[52]);
}
}
}
else {
return refuse(validate31, instancePath+"/runOn/" + i2, texts[1]);
}
}
var valid3 = _errs14 === errors;
if(!valid3){
break;
}
}
}
else {
return refuse(validate31, instancePath+"/runOn", texts[11]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creates !== undefined){
let data7 = data.creates;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(!pattern35.test(data7)){
return refuse(validate31, instancePath+"/creates", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data7.length > 4096 && [...data7].length > 4096){
return refuse(validate31, instancePath+"/creates", texts[34]);
}
}
}
else {
return refuse(validate31, instancePath+"/creates", texts[1]);
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data8 = data.timeoutMs;
const _errs18 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
return refuse(validate31, instancePath+"/timeoutMs", texts[3]);
}
if(errors === _errs18){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 604800000 || isNaN(data8)){
return refuse(validate31, instancePath+"/timeoutMs", texts[69]);
}
else {
if(data8 < 1000 || isNaN(data8)){
return refuse(validate31, instancePath+"/timeoutMs", texts[13]);
}
}
}
}
var valid0 = _errs18 === errors;
if(valid0){
if(data.user !== undefined){
let data9 = data.user;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data9 === "string"){
if(!pattern52.test(data9)){
return refuse(validate31, instancePath+"/user", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate31, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.directory !== undefined){
let data10 = data.directory;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data10 === "string"){
if(!pattern35.test(data10)){
return refuse(validate31, instancePath+"/directory", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data10.length > 4096 && [...data10].length > 4096){
return refuse(validate31, instancePath+"/directory", texts[34]);
}
}
}
else {
return refuse(validate31, instancePath+"/directory", texts[1]);
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.environment !== undefined){
let data11 = data.environment;
const _errs24 = errors;
if(errors === _errs24){
if(isTable(data11)){
for(const key1 in data11){
const _errs26 = errors;
if(errors === _errs26){
if(typeof key1 === "string"){
if(!pattern69.test(key1)){
vErrors = noted(vErrors, instancePath+"/environment", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_]*$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/environment", texts[1]);
errors++;
}
}
var valid4 = _errs26 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+"/environment", texts[50]);
errors++;
validate31.errors = vErrors;
return false;
break;
}
}
if(valid4){
for(const key2 in data11){
let data12 = data11[key2];
const _errs29 = errors;
if(errors === _errs29){
if(typeof data12 === "string"){
if(data12.length > 65536 && [...data12].length > 65536){
return refuse(validate31, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[21]);
}
}
else {
return refuse(validate31, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid5 = _errs29 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate31, instancePath+"/environment", texts[15]);
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs31 = errors;
if(typeof data.tty !== "boolean"){
return refuse(validate31, instancePath+"/tty", texts[22]);
}
var valid0 = _errs31 === errors;
if(valid0){
if(data.changesNothing !== undefined){
const _errs33 = errors;
if(typeof data.changesNothing !== "boolean"){
return refuse(validate31, instancePath+"/changesNothing", texts[22]);
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data15 = data.onInterrupted;
const _errs35 = errors;
if(typeof data15 !== "string"){
return refuse(validate31, instancePath+"/onInterrupted", texts[1]);
}
if(!((data15 === "rerun") || (data15 === "fail"))){
return refuse(validate31, instancePath+"/onInterrupted", texts[35]);
}
var valid0 = _errs35 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate31, instancePath, texts[15]);
}
}
validate31.errors = vErrors;
return errors === 0;
}

export const params_compose = validate32;
const schema42 = {};
const pattern70 = new RegExp("^[a-z0-9][a-z0-9_-]{0,62}$", "u");

function validate32(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.environment === undefined){
data.environment = {};
}
if(data.timeoutMs === undefined){
data.timeoutMs = 300000;
}
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.content === undefined) && (missing0 = "content"))) || ((data.directory === undefined) && (missing0 = "directory"))){
return refuse(validate32, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "name") || (key0 === "content")) || (key0 === "directory")) || (key0 === "environment")) || (key0 === "timeoutMs"))){
return refuse(validate32, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern70.test(data0)){
return refuse(validate32, instancePath+"/name", "must match pattern \""+"^[a-z0-9][a-z0-9_-]{0,62}$"+"\"");
}
}
else {
return refuse(validate32, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data1 = data.content;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 100000 && [...data1].length > 100000){
return refuse(validate32, instancePath+"/content", texts[66]);
}
else {
if(data1.length < 1){
return refuse(validate32, instancePath+"/content", texts[18]);
}
}
}
else {
return refuse(validate32, instancePath+"/content", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.directory !== undefined){
let data2 = data.directory;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern35.test(data2)){
return refuse(validate32, instancePath+"/directory", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data2.length > 4096 && [...data2].length > 4096){
return refuse(validate32, instancePath+"/directory", texts[34]);
}
}
}
else {
return refuse(validate32, instancePath+"/directory", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.environment;
const _errs8 = errors;
if(errors === _errs8){
if(isTable(data3)){
for(const key1 in data3){
const _errs10 = errors;
if(errors === _errs10){
if(typeof key1 === "string"){
if(!pattern69.test(key1)){
vErrors = noted(vErrors, instancePath+"/environment", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_]*$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/environment", texts[1]);
errors++;
}
}
var valid1 = _errs10 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/environment", texts[50]);
errors++;
validate32.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data3){
let data4 = data3[key2];
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 65536 && [...data4].length > 65536){
return refuse(validate32, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[21]);
}
}
else {
return refuse(validate32, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid2 = _errs13 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate32, instancePath+"/environment", texts[15]);
}
}
var valid0 = _errs8 === errors;
if(valid0){
let data5 = data.timeoutMs;
const _errs15 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
return refuse(validate32, instancePath+"/timeoutMs", texts[3]);
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 86400000 || isNaN(data5)){
return refuse(validate32, instancePath+"/timeoutMs", texts[44]);
}
else {
if(data5 < 1000 || isNaN(data5)){
return refuse(validate32, instancePath+"/timeoutMs", texts[13]);
}
}
}
}
var valid0 = _errs15 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate32, instancePath, texts[15]);
}
}
validate32.errors = vErrors;
return errors === 0;
}

export const params_container = validate33;
const schema43 = {"properties":{"name":0,"image":0,"archive":0,"engine":0,"command":0,"environment":0,"ports":0,"volumes":0,"network":0,"user":0,"readOnly":0,"options":0,"after":0,"stopSeconds":0}};
const pattern74 = new RegExp("^[a-z0-9][a-z0-9.-]*(:[0-9]+)?\\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$", "u");
const pattern77 = new RegExp("^[^\\n\\r\\0]*$", "u");
const pattern81 = new RegExp("^([0-9a-f.:[\\]]+:)?[0-9]{1,5}:[0-9]{1,5}(\\/(tcp|udp))?$", "u");
const pattern83 = new RegExp("^\\/[^:]*:\\/[^:]*(:[a-zA-Z,]+)?$", "u");
const pattern85 = new RegExp("^[a-z0-9][a-z0-9_.:-]*$", "u");
const pattern87 = new RegExp("^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$", "u");
const pattern90 = new RegExp("^[A-Za-z0-9:_.\\\\@-]+$", "u");

function validate33(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.engine === undefined){
data.engine = "podman";
}
if(data.command === undefined){
data.command = [];
}
if(data.environment === undefined){
data.environment = {};
}
if(data.ports === undefined){
data.ports = [];
}
if(data.volumes === undefined){
data.volumes = [];
}
if(data.readOnly === undefined){
data.readOnly = false;
}
if(data.options === undefined){
data.options = [];
}
if(data.after === undefined){
data.after = [];
}
if(data.stopSeconds === undefined){
data.stopSeconds = 30;
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.image === undefined) && (missing0 = "image"))){
return refuse(validate33, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema43.properties, key0))){
return refuse(validate33, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern70.test(data0)){
return refuse(validate33, instancePath+"/name", "must match pattern \""+"^[a-z0-9][a-z0-9_-]{0,62}$"+"\"");
}
}
else {
return refuse(validate33, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.image !== undefined){
let data1 = data.image;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern74.test(data1)){
return refuse(validate33, instancePath+"/image", "must match pattern \""+"^[a-z0-9][a-z0-9.-]*(:[0-9]+)?\\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$"+"\"");
}
else {
if(data1.length > 1024 && [...data1].length > 1024){
return refuse(validate33, instancePath+"/image", texts[38]);
}
}
}
else {
return refuse(validate33, instancePath+"/image", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.archive !== undefined){
let data2 = data.archive;
const _errs6 = errors;
if(errors === _errs6){
if(isTable(data2)){
let missing1;
if((data2.sha256 === undefined) && (missing1 = "sha256")){
return refuse(validate33, instancePath+"/archive", lacking(missing1));
}
else {
const _errs8 = errors;
for(const key1 in data2){
if(!((key1 === "sha256") || (key1 === "id"))){
return refuse(validate33, instancePath+"/archive", texts[0]);
break;
}
}
if(_errs8 === errors){
if(data2.sha256 !== undefined){
let data3 = data2.sha256;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern5.test(data3)){
return refuse(validate33, instancePath+"/archive/sha256", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate33, instancePath+"/archive/sha256", texts[1]);
}
}
var valid1 = _errs9 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data2.id !== undefined){
let data4 = data2.id;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(!pattern5.test(data4)){
return refuse(validate33, instancePath+"/archive/id", "must match pattern \""+"^[0-9a-f]{64}$"+"\"");
}
}
else {
return refuse(validate33, instancePath+"/archive/id", texts[1]);
}
}
var valid1 = _errs11 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
else {
return refuse(validate33, instancePath+"/archive", texts[15]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data5 = data.engine;
const _errs13 = errors;
if(typeof data5 !== "string"){
return refuse(validate33, instancePath+"/engine", texts[1]);
}
if(!((data5 === "podman") || (data5 === "docker"))){
return refuse(validate33, instancePath+"/engine", texts[35]);
}
var valid0 = _errs13 === errors;
if(valid0){
let data6 = data.command;
const _errs15 = errors;
if(errors === _errs15){
if(Array.isArray(data6)){
if(data6.length > 256){
return refuse(validate33, instancePath+"/command", texts[39]);
}
else {
var valid2 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs17 = errors;
if(errors === _errs17){
if(typeof data7 === "string"){
if(!pattern77.test(data7)){
return refuse(validate33, instancePath+"/command/" + i0, "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data7.length > 4096 && [...data7].length > 4096){
return refuse(validate33, instancePath+"/command/" + i0, texts[34]);
}
}
}
else {
return refuse(validate33, instancePath+"/command/" + i0, texts[1]);
}
}
var valid2 = _errs17 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate33, instancePath+"/command", texts[11]);
}
}
var valid0 = _errs15 === errors;
if(valid0){
let data8 = data.environment;
const _errs19 = errors;
if(errors === _errs19){
if(isTable(data8)){
for(const key2 in data8){
const _errs21 = errors;
if(errors === _errs21){
if(typeof key2 === "string"){
if(!pattern69.test(key2)){
vErrors = noted(vErrors, instancePath+"/environment", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_]*$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/environment", texts[1]);
errors++;
}
}
var valid3 = _errs21 === errors;
if(!valid3){
vErrors = noted(vErrors, instancePath+"/environment", texts[50]);
errors++;
validate33.errors = vErrors;
return false;
break;
}
}
if(valid3){
for(const key3 in data8){
let data9 = data8[key3];
const _errs24 = errors;
if(errors === _errs24){
if(typeof data9 === "string"){
if(!pattern77.test(data9)){
return refuse(validate33, instancePath+"/environment/" + key3.replace(/[~/]/g, escaped), "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data9.length > 32768 && [...data9].length > 32768){
return refuse(validate33, instancePath+"/environment/" + key3.replace(/[~/]/g, escaped), texts[16]);
}
}
}
else {
return refuse(validate33, instancePath+"/environment/" + key3.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid4 = _errs24 === errors;
if(!valid4){
break;
}
}
}
}
else {
return refuse(validate33, instancePath+"/environment", texts[15]);
}
}
var valid0 = _errs19 === errors;
if(valid0){
let data10 = data.ports;
const _errs26 = errors;
if(errors === _errs26){
if(Array.isArray(data10)){
if(data10.length > 100){
return refuse(validate33, instancePath+"/ports", texts[61]);
}
else {
var valid5 = true;
const len1 = data10.length;
for(let i1=0; i1<len1; i1++){
let data11 = data10[i1];
const _errs28 = errors;
const _errs30 = errors;
if(typeof data11 === "string"){
if(!pattern77.test(data11)){
return refuse(validate33, instancePath+"/ports/" + i1, "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
}
var valid6 = _errs30 === errors;
if(valid6){
const _errs31 = errors;
if(typeof data11 === "string"){
if(!pattern81.test(data11)){
return refuse(validate33, instancePath+"/ports/" + i1, "must match pattern \""+"^([0-9a-f.:[\\]]+:)?[0-9]{1,5}:[0-9]{1,5}(\\/(tcp|udp))?$"+"\"");
}
}
var valid6 = _errs31 === errors;
}
if(errors === _errs28){
if(typeof data11 === "string"){
if(data11.length > 4096 && [...data11].length > 4096){
return refuse(validate33, instancePath+"/ports/" + i1, texts[34]);
}
}
else {
return refuse(validate33, instancePath+"/ports/" + i1, texts[1]);
}
}
var valid5 = _errs28 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate33, instancePath+"/ports", texts[11]);
}
}
var valid0 = _errs26 === errors;
if(valid0){
let data12 = data.volumes;
const _errs32 = errors;
if(errors === _errs32){
if(Array.isArray(data12)){
if(data12.length > 100){
return refuse(validate33, instancePath+"/volumes", texts[61]);
}
else {
var valid7 = true;
const len2 = data12.length;
for(let i2=0; i2<len2; i2++){
let data13 = data12[i2];
const _errs34 = errors;
const _errs36 = errors;
if(typeof data13 === "string"){
if(!pattern77.test(data13)){
return refuse(validate33, instancePath+"/volumes/" + i2, "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
}
var valid8 = _errs36 === errors;
if(valid8){
const _errs37 = errors;
if(typeof data13 === "string"){
if(!pattern83.test(data13)){
return refuse(validate33, instancePath+"/volumes/" + i2, "must match pattern \""+"^\\/[^:]*:\\/[^:]*(:[a-zA-Z,]+)?$"+"\"");
}
}
var valid8 = _errs37 === errors;
}
if(errors === _errs34){
if(typeof data13 === "string"){
if(data13.length > 4096 && [...data13].length > 4096){
return refuse(validate33, instancePath+"/volumes/" + i2, texts[34]);
}
}
else {
return refuse(validate33, instancePath+"/volumes/" + i2, texts[1]);
}
}
var valid7 = _errs34 === errors;
if(!valid7){
break;
}
}
}
}
else {
return refuse(validate33, instancePath+"/volumes", texts[11]);
}
}
var valid0 = _errs32 === errors;
if(valid0){
if(data.network !== undefined){
let data14 = data.network;
const _errs38 = errors;
const _errs40 = errors;
if(typeof data14 === "string"){
if(!pattern77.test(data14)){
return refuse(validate33, instancePath+"/network", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
}
var valid9 = _errs40 === errors;
if(valid9){
const _errs41 = errors;
if(typeof data14 === "string"){
if(!pattern85.test(data14)){
return refuse(validate33, instancePath+"/network", "must match pattern \""+"^[a-z0-9][a-z0-9_.:-]*$"+"\"");
}
}
var valid9 = _errs41 === errors;
}
if(errors === _errs38){
if(typeof data14 === "string"){
if(data14.length > 4096 && [...data14].length > 4096){
return refuse(validate33, instancePath+"/network", texts[34]);
}
}
else {
return refuse(validate33, instancePath+"/network", texts[1]);
}
}
var valid0 = _errs38 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.user !== undefined){
let data15 = data.user;
const _errs42 = errors;
const _errs44 = errors;
if(typeof data15 === "string"){
if(!pattern77.test(data15)){
return refuse(validate33, instancePath+"/user", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
}
var valid10 = _errs44 === errors;
if(valid10){
const _errs45 = errors;
if(typeof data15 === "string"){
if(!pattern87.test(data15)){
return refuse(validate33, instancePath+"/user", "must match pattern \""+"^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$"+"\"");
}
}
var valid10 = _errs45 === errors;
}
if(errors === _errs42){
if(typeof data15 === "string"){
if(data15.length > 4096 && [...data15].length > 4096){
return refuse(validate33, instancePath+"/user", texts[34]);
}
}
else {
return refuse(validate33, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs42 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs46 = errors;
if(typeof data.readOnly !== "boolean"){
return refuse(validate33, instancePath+"/readOnly", texts[22]);
}
var valid0 = _errs46 === errors;
if(valid0){
let data17 = data.options;
const _errs48 = errors;
if(errors === _errs48){
if(Array.isArray(data17)){
if(data17.length > 100){
return refuse(validate33, instancePath+"/options", texts[61]);
}
else {
var valid11 = true;
const len3 = data17.length;
for(let i3=0; i3<len3; i3++){
let data18 = data17[i3];
const _errs50 = errors;
if(errors === _errs50){
if(typeof data18 === "string"){
if(!pattern77.test(data18)){
return refuse(validate33, instancePath+"/options/" + i3, "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data18.length > 4096 && [...data18].length > 4096){
return refuse(validate33, instancePath+"/options/" + i3, texts[34]);
}
}
}
else {
return refuse(validate33, instancePath+"/options/" + i3, texts[1]);
}
}
var valid11 = _errs50 === errors;
if(!valid11){
break;
}
}
}
}
else {
return refuse(validate33, instancePath+"/options", texts[11]);
}
}
var valid0 = _errs48 === errors;
if(valid0){
let data19 = data.after;
const _errs52 = errors;
if(errors === _errs52){
if(Array.isArray(data19)){
if(data19.length > 50){
return refuse(validate33, instancePath+"/after", texts[56]);
}
else {
var valid12 = true;
const len4 = data19.length;
for(let i4=0; i4<len4; i4++){
let data20 = data19[i4];
const _errs54 = errors;
const _errs56 = errors;
if(typeof data20 === "string"){
if(!pattern77.test(data20)){
return refuse(validate33, instancePath+"/after/" + i4, "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
}
var valid13 = _errs56 === errors;
if(valid13){
const _errs57 = errors;
if(typeof data20 === "string"){
if(!pattern90.test(data20)){
return refuse(validate33, instancePath+"/after/" + i4, "must match pattern \""+"^[A-Za-z0-9:_.\\\\@-]+$"+"\"");
}
}
var valid13 = _errs57 === errors;
}
if(errors === _errs54){
if(typeof data20 === "string"){
if(data20.length > 4096 && [...data20].length > 4096){
return refuse(validate33, instancePath+"/after/" + i4, texts[34]);
}
}
else {
return refuse(validate33, instancePath+"/after/" + i4, texts[1]);
}
}
var valid12 = _errs54 === errors;
if(!valid12){
break;
}
}
}
}
else {
return refuse(validate33, instancePath+"/after", texts[11]);
}
}
var valid0 = _errs52 === errors;
if(valid0){
let data21 = data.stopSeconds;
const _errs58 = errors;
if(!(((typeof data21 == "number") && (!(data21 % 1) && !isNaN(data21))) && (isFinite(data21)))){
return refuse(validate33, instancePath+"/stopSeconds", texts[3]);
}
if(errors === _errs58){
if((typeof data21 == "number") && (isFinite(data21))){
if(data21 > 86400 || isNaN(data21)){
return refuse(validate33, instancePath+"/stopSeconds", texts[70]);
}
else {
if(data21 < 1 || isNaN(data21)){
return refuse(validate33, instancePath+"/stopSeconds", texts[5]);
}
}
}
}
var valid0 = _errs58 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate33, instancePath, texts[15]);
}
}
validate33.errors = vErrors;
return errors === 0;
}

export const params_cron = validate34;
const schema44 = {};
const pattern91 = new RegExp("^[A-Za-z0-9_-]+$", "u");
const pattern93 = new RegExp("^[^\\n\\r]*$", "u");

function validate34(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.user === undefined){
data.user = "root";
}
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.schedule === undefined) && (missing0 = "schedule"))) || ((data.command === undefined) && (missing0 = "command"))){
return refuse(validate34, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "name") || (key0 === "schedule")) || (key0 === "user")) || (key0 === "command")) || (key0 === "environment"))){
return refuse(validate34, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern91.test(data0)){
return refuse(validate34, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9_-]+$"+"\"");
}
else {
if(data0.length > 100 && [...data0].length > 100){
return refuse(validate34, instancePath+"/name", texts[54]);
}
}
}
else {
return refuse(validate34, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.schedule !== undefined){
let data1 = data.schedule;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && [...data1].length > 200){
return refuse(validate34, instancePath+"/schedule", texts[20]);
}
}
else {
return refuse(validate34, instancePath+"/schedule", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.user;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern56.test(data2)){
return refuse(validate34, instancePath+"/user", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?$"+"\"");
}
}
else {
return refuse(validate34, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.command !== undefined){
let data3 = data.command;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern93.test(data3)){
return refuse(validate34, instancePath+"/command", "must match pattern \""+"^[^\\n\\r]*$"+"\"");
}
else {
if(data3.length > 5000 && [...data3].length > 5000){
return refuse(validate34, instancePath+"/command", texts[65]);
}
else {
if(data3.length < 1){
return refuse(validate34, instancePath+"/command", texts[18]);
}
}
}
}
else {
return refuse(validate34, instancePath+"/command", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.environment !== undefined){
let data4 = data.environment;
const _errs10 = errors;
if(errors === _errs10){
if(isTable(data4)){
for(const key1 in data4){
const _errs12 = errors;
if(errors === _errs12){
if(typeof key1 === "string"){
if(!pattern69.test(key1)){
vErrors = noted(vErrors, instancePath+"/environment", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_]*$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/environment", texts[1]);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/environment", texts[50]);
errors++;
validate34.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data4){
let data5 = data4[key2];
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern93.test(data5)){
return refuse(validate34, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), "must match pattern \""+"^[^\\n\\r]*$"+"\"");
}
else {
if(data5.length > 1000 && [...data5].length > 1000){
return refuse(validate34, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[71]);
}
}
}
else {
return refuse(validate34, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid2 = _errs15 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate34, instancePath+"/environment", texts[15]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate34, instancePath, texts[15]);
}
}
validate34.errors = vErrors;
return errors === 0;
}

export const params_directory = validate35;
const schema45 = {};

function validate35(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate35, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "path") || (key0 === "owner")) || (key0 === "group")) || (key0 === "mode")) || (key0 === "parents"))){
return refuse(validate35, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate35, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate35, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate35, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.owner !== undefined){
let data1 = data.owner;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern52.test(data1)){
return refuse(validate35, instancePath+"/owner", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate35, instancePath+"/owner", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.group !== undefined){
let data2 = data.group;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern52.test(data2)){
return refuse(validate35, instancePath+"/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate35, instancePath+"/group", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data3 = data.mode;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
return refuse(validate35, instancePath+"/mode", texts[3]);
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 4095 || isNaN(data3)){
return refuse(validate35, instancePath+"/mode", texts[58]);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate35, instancePath+"/mode", texts[6]);
}
}
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.parents !== undefined){
const _errs10 = errors;
if(typeof data.parents !== "boolean"){
return refuse(validate35, instancePath+"/parents", texts[22]);
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate35, instancePath, texts[15]);
}
}
validate35.errors = vErrors;
return errors === 0;
}

export const params_dnfModule = validate36;
const schema46 = {};
const pattern99 = new RegExp("^[A-Za-z0-9][\\w.+-]{0,63}$", "u");

function validate36(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.stream === undefined) && (missing0 = "stream"))){
return refuse(validate36, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "name") || (key0 === "stream"))){
return refuse(validate36, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern99.test(data0)){
return refuse(validate36, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9][\\w.+-]{0,63}$"+"\"");
}
}
else {
return refuse(validate36, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.stream !== undefined){
let data1 = data.stream;
const _errs4 = errors;
const _errs5 = errors;
let valid1 = false;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data1 === "string"){
if(!pattern99.test(data1)){
vErrors = noted(vErrors, instancePath+"/stream", "must match pattern \""+"^[A-Za-z0-9][\\w.+-]{0,63}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/stream", texts[1]);
errors++;
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
const _errs8 = errors;
if(typeof data1 !== "boolean"){
vErrors = noted(vErrors, instancePath+"/stream", texts[22]);
errors++;
}
if(false !== data1){
vErrors = noted(vErrors, instancePath+"/stream", texts[2]);
errors++;
}
var _valid0 = _errs8 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/stream", texts[8]);
errors++;
validate36.errors = vErrors;
return false;
}
else {
errors = _errs5;
if(vErrors !== null){
if(_errs5){
vErrors.length = _errs5;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate36, instancePath, texts[15]);
}
}
validate36.errors = vErrors;
return errors === 0;
}

export const params_dnfRepository = validate37;
const schema47 = {"properties":{"name":0,"urls":0,"metalink":0,"mirrorlist":0,"key":0,"keyFile":0,"trusted":0,"signedMetadata":0,"priority":0,"moduleHotfixes":0}};
const pattern101 = new RegExp("^[A-Za-z0-9][\\w.-]{0,63}$", "u");
const pattern102 = new RegExp("^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$", "u");

function validate37(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.signedMetadata === undefined){
data.signedMetadata = false;
}
if(data.priority === undefined){
data.priority = 99;
}
if(data.moduleHotfixes === undefined){
data.moduleHotfixes = false;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate37, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema47.properties, key0))){
return refuse(validate37, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern101.test(data0)){
return refuse(validate37, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9][\\w.-]{0,63}$"+"\"");
}
}
else {
return refuse(validate37, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.urls !== undefined){
let data1 = data.urls;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 20){
return refuse(validate37, instancePath+"/urls", texts[55]);
}
else {
if(data1.length < 1){
return refuse(validate37, instancePath+"/urls", texts[28]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern102.test(data2)){
return refuse(validate37, instancePath+"/urls/" + i0, "must match pattern \""+"^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$"+"\"");
}
else {
if(data2.length > 1024 && [...data2].length > 1024){
return refuse(validate37, instancePath+"/urls/" + i0, texts[38]);
}
}
}
else {
return refuse(validate37, instancePath+"/urls/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate37, instancePath+"/urls", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metalink !== undefined){
let data3 = data.metalink;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern102.test(data3)){
return refuse(validate37, instancePath+"/metalink", "must match pattern \""+"^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$"+"\"");
}
else {
if(data3.length > 1024 && [...data3].length > 1024){
return refuse(validate37, instancePath+"/metalink", texts[38]);
}
}
}
else {
return refuse(validate37, instancePath+"/metalink", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mirrorlist !== undefined){
let data4 = data.mirrorlist;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern102.test(data4)){
return refuse(validate37, instancePath+"/mirrorlist", "must match pattern \""+"^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$"+"\"");
}
else {
if(data4.length > 1024 && [...data4].length > 1024){
return refuse(validate37, instancePath+"/mirrorlist", texts[38]);
}
}
}
else {
return refuse(validate37, instancePath+"/mirrorlist", texts[1]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data5 = data.key;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern43.test(data5)){
return refuse(validate37, instancePath+"/key", "must match pattern \""+"^\\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\\r?\\n[\\s\\S]+-----END PGP PUBLIC KEY BLOCK-----\\s*$"+"\"");
}
else {
if(data5.length > 200000 && [...data5].length > 200000){
return refuse(validate37, instancePath+"/key", texts[57]);
}
}
}
else {
return refuse(validate37, instancePath+"/key", texts[1]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.keyFile !== undefined){
let data6 = data.keyFile;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(!pattern35.test(data6)){
return refuse(validate37, instancePath+"/keyFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data6.length > 4096 && [...data6].length > 4096){
return refuse(validate37, instancePath+"/keyFile", texts[34]);
}
}
}
else {
return refuse(validate37, instancePath+"/keyFile", texts[1]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.trusted !== undefined){
let data7 = data.trusted;
const _errs16 = errors;
if(typeof data7 !== "boolean"){
return refuse(validate37, instancePath+"/trusted", texts[22]);
}
if(true !== data7){
return refuse(validate37, instancePath+"/trusted", texts[2]);
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs18 = errors;
if(typeof data.signedMetadata !== "boolean"){
return refuse(validate37, instancePath+"/signedMetadata", texts[22]);
}
var valid0 = _errs18 === errors;
if(valid0){
let data9 = data.priority;
const _errs20 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
return refuse(validate37, instancePath+"/priority", texts[3]);
}
if(errors === _errs20){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 99 || isNaN(data9)){
return refuse(validate37, instancePath+"/priority", texts[72]);
}
else {
if(data9 < 1 || isNaN(data9)){
return refuse(validate37, instancePath+"/priority", texts[5]);
}
}
}
}
var valid0 = _errs20 === errors;
if(valid0){
const _errs22 = errors;
if(typeof data.moduleHotfixes !== "boolean"){
return refuse(validate37, instancePath+"/moduleHotfixes", texts[22]);
}
var valid0 = _errs22 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate37, instancePath, texts[15]);
}
}
validate37.errors = vErrors;
return errors === 0;
}

export const params_dnsRecord = validate38;
const schema48 = {};
const pattern107 = new RegExp("^(\\*\\.)?[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)+$", "u");
const pattern108 = new RegExp("^[^\\p{Cc}]*$", "u");
const pattern109 = new RegExp("^[A-Za-z0-9:][A-Za-z0-9:.-]*$", "u");

function validate38(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.type === undefined){
data.type = "A";
}
if(data.ttl === undefined){
data.ttl = 300;
}
if(data.port === undefined){
data.port = 53;
}
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.values === undefined) && (missing0 = "values"))) || ((data.server === undefined) && (missing0 = "server"))){
return refuse(validate38, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((((key0 === "name") || (key0 === "type")) || (key0 === "values")) || (key0 === "ttl")) || (key0 === "server")) || (key0 === "port")) || (key0 === "keyFile"))){
return refuse(validate38, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern107.test(data0)){
return refuse(validate38, instancePath+"/name", "must match pattern \""+"^(\\*\\.)?[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)+$"+"\"");
}
else {
if(data0.length > 253 && [...data0].length > 253){
return refuse(validate38, instancePath+"/name", texts[40]);
}
}
}
else {
return refuse(validate38, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.type;
const _errs4 = errors;
if(typeof data1 !== "string"){
return refuse(validate38, instancePath+"/type", texts[1]);
}
if(!(((((((((data1 === "A") || (data1 === "AAAA")) || (data1 === "CAA")) || (data1 === "CNAME")) || (data1 === "MX")) || (data1 === "NS")) || (data1 === "PTR")) || (data1 === "SRV")) || (data1 === "TXT"))){
return refuse(validate38, instancePath+"/type", texts[35]);
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.values !== undefined){
let data2 = data.values;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 100){
return refuse(validate38, instancePath+"/values", texts[61]);
}
else {
if(data2.length < 1){
return refuse(validate38, instancePath+"/values", texts[28]);
}
else {
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern108.test(data3)){
return refuse(validate38, instancePath+"/values/" + i0, "must match pattern \""+"^[^\\p{Cc}]*$"+"\"");
}
else {
if(data3.length > 4000 && [...data3].length > 4000){
return refuse(validate38, instancePath+"/values/" + i0, texts[73]);
}
else {
if(data3.length < 1){
return refuse(validate38, instancePath+"/values/" + i0, texts[18]);
}
}
}
}
else {
return refuse(validate38, instancePath+"/values/" + i0, texts[1]);
}
}
var valid1 = _errs8 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate38, instancePath+"/values", texts[11]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.ttl;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
return refuse(validate38, instancePath+"/ttl", texts[3]);
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 2147483647 || isNaN(data4)){
return refuse(validate38, instancePath+"/ttl", texts[74]);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate38, instancePath+"/ttl", texts[6]);
}
}
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.server !== undefined){
let data5 = data.server;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern109.test(data5)){
return refuse(validate38, instancePath+"/server", "must match pattern \""+"^[A-Za-z0-9:][A-Za-z0-9:.-]*$"+"\"");
}
else {
if(data5.length > 253 && [...data5].length > 253){
return refuse(validate38, instancePath+"/server", texts[40]);
}
}
}
else {
return refuse(validate38, instancePath+"/server", texts[1]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data6 = data.port;
const _errs14 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
return refuse(validate38, instancePath+"/port", texts[3]);
}
if(errors === _errs14){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 65535 || isNaN(data6)){
return refuse(validate38, instancePath+"/port", texts[30]);
}
else {
if(data6 < 1 || isNaN(data6)){
return refuse(validate38, instancePath+"/port", texts[5]);
}
}
}
}
var valid0 = _errs14 === errors;
if(valid0){
if(data.keyFile !== undefined){
let data7 = data.keyFile;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(!pattern35.test(data7)){
return refuse(validate38, instancePath+"/keyFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data7.length > 4096 && [...data7].length > 4096){
return refuse(validate38, instancePath+"/keyFile", texts[34]);
}
}
}
else {
return refuse(validate38, instancePath+"/keyFile", texts[1]);
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate38, instancePath, texts[15]);
}
}
validate38.errors = vErrors;
return errors === 0;
}

export const params_exclusive = validate39;
const schema49 = {};
const pattern112 = new RegExp("^[^/](.*[^/])?$", "u");

function validate39(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.except === undefined){
data.except = [];
}
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate39, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "path") || (key0 === "except"))){
return refuse(validate39, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate39, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate39, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate39, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.except;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 1000){
return refuse(validate39, instancePath+"/except", texts[23]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern112.test(data2)){
return refuse(validate39, instancePath+"/except/" + i0, "must match pattern \""+"^[^/](.*[^/])?$"+"\"");
}
else {
if(data2.length > 4096 && [...data2].length > 4096){
return refuse(validate39, instancePath+"/except/" + i0, texts[34]);
}
else {
if(data2.length < 1){
return refuse(validate39, instancePath+"/except/" + i0, texts[18]);
}
}
}
}
else {
return refuse(validate39, instancePath+"/except/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate39, instancePath+"/except", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
}
}
}
else {
return refuse(validate39, instancePath, texts[15]);
}
}
validate39.errors = vErrors;
return errors === 0;
}

export const params_file = validate40;
const schema50 = {"properties":{"path":0,"content":0,"encoding":0,"seed":0,"keys":0,"absentKeys":0,"format":0,"lines":0,"blocks":0,"marks":0,"comment":0,"owner":0,"group":0,"mode":0,"keepOwnership":0,"replacesLink":0,"validate":0}};
const pattern114 = new RegExp("^[^\\s#]\\S*( \\S+)*$", "u");
const pattern117 = new RegExp("^[A-Za-z0-9][A-Za-z0-9._:/-]*( [A-Za-z0-9._:/-]+)*$", "u");
const pattern118 = new RegExp("^[^\\s\\w]+$", "u");

function validate40(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.encoding === undefined){
data.encoding = "utf8";
}
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate40, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema50.properties, key0))){
return refuse(validate40, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate40, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate40, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate40, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data1 = data.content;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 8000000 && [...data1].length > 8000000){
return refuse(validate40, instancePath+"/content", texts[75]);
}
}
else {
return refuse(validate40, instancePath+"/content", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.encoding;
const _errs6 = errors;
if(typeof data2 !== "string"){
return refuse(validate40, instancePath+"/encoding", texts[1]);
}
if(!((data2 === "utf8") || (data2 === "base64"))){
return refuse(validate40, instancePath+"/encoding", texts[35]);
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.seed !== undefined){
let data3 = data.seed;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 8000000 && [...data3].length > 8000000){
return refuse(validate40, instancePath+"/seed", texts[75]);
}
}
else {
return refuse(validate40, instancePath+"/seed", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.keys !== undefined){
let data4 = data.keys;
const _errs10 = errors;
if(errors === _errs10){
if(isTable(data4)){
for(const key1 in data4){
const _errs12 = errors;
if(errors === _errs12){
if(typeof key1 === "string"){
if(!pattern114.test(key1)){
vErrors = noted(vErrors, instancePath+"/keys", "must match pattern \""+"^[^\\s#]\\S*( \\S+)*$"+"\"");
errors++;
}
else {
if(key1.length > 256 && [...key1].length > 256){
vErrors = noted(vErrors, instancePath+"/keys", texts[36]);
errors++;
}
else {
if(key1.length < 1){
vErrors = noted(vErrors, instancePath+"/keys", texts[18]);
errors++;
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+"/keys", texts[1]);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/keys", texts[50]);
errors++;
validate40.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data4){
let data5 = data4[key2];
const _errs15 = errors;
const _errs16 = errors;
let valid3 = false;
const _errs17 = errors;
if(typeof data5 !== "string"){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[1]);
errors++;
}
var _valid0 = _errs17 === errors;
valid3 = valid3 || _valid0;
const _errs19 = errors;
if(!((typeof data5 == "number") && (isFinite(data5)))){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[14]);
errors++;
}
var _valid0 = _errs19 === errors;
valid3 = valid3 || _valid0;
const _errs21 = errors;
if(typeof data5 !== "boolean"){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[22]);
errors++;
}
var _valid0 = _errs21 === errors;
valid3 = valid3 || _valid0;
const _errs23 = errors;
if(data5 !== null){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[7]);
errors++;
}
var _valid0 = _errs23 === errors;
valid3 = valid3 || _valid0;
const _errs25 = errors;
if(errors === _errs25){
if(!(Array.isArray(data5))){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[11]);
errors++;
}
}
var _valid0 = _errs25 === errors;
valid3 = valid3 || _valid0;
const _errs27 = errors;
if(errors === _errs27){
if(isTable(data5)){
for(const key3 in data5){
const _errs29 = errors;
if(typeof key3 !== "string"){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[1]);
errors++;
}
var valid4 = _errs29 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[50]);
errors++;
break;
}
}
}
else {
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[15]);
errors++;
}
}
var _valid0 = _errs27 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+"/keys/" + key2.replace(/[~/]/g, escaped), texts[8]);
errors++;
validate40.errors = vErrors;
return false;
}
else {
errors = _errs16;
if(vErrors !== null){
if(_errs16){
vErrors.length = _errs16;
}
else {
vErrors = null;
}
}
}
var valid2 = _errs15 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate40, instancePath+"/keys", texts[15]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.absentKeys !== undefined){
let data6 = data.absentKeys;
const _errs32 = errors;
if(errors === _errs32){
if(Array.isArray(data6)){
if(data6.length > 1000){
return refuse(validate40, instancePath+"/absentKeys", texts[23]);
}
else {
var valid5 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs34 = errors;
if(errors === _errs34){
if(typeof data7 === "string"){
if(!pattern114.test(data7)){
return refuse(validate40, instancePath+"/absentKeys/" + i0, "must match pattern \""+"^[^\\s#]\\S*( \\S+)*$"+"\"");
}
else {
if(data7.length > 256 && [...data7].length > 256){
return refuse(validate40, instancePath+"/absentKeys/" + i0, texts[36]);
}
else {
if(data7.length < 1){
return refuse(validate40, instancePath+"/absentKeys/" + i0, texts[18]);
}
}
}
}
else {
return refuse(validate40, instancePath+"/absentKeys/" + i0, texts[1]);
}
}
var valid5 = _errs34 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate40, instancePath+"/absentKeys", texts[11]);
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.format !== undefined){
let data8 = data.format;
const _errs36 = errors;
if(typeof data8 !== "string"){
return refuse(validate40, instancePath+"/format", texts[1]);
}
if(!((((((data8 === "redis") || (data8 === "equals")) || (data8 === "space")) || (data8 === "ini")) || (data8 === "yaml")) || (data8 === "json"))){
return refuse(validate40, instancePath+"/format", texts[35]);
}
var valid0 = _errs36 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.lines !== undefined){
let data9 = data.lines;
const _errs38 = errors;
if(errors === _errs38){
if(Array.isArray(data9)){
if(data9.length > 1000){
return refuse(validate40, instancePath+"/lines", texts[23]);
}
else {
var valid6 = true;
const len1 = data9.length;
for(let i1=0; i1<len1; i1++){
let data10 = data9[i1];
const _errs40 = errors;
if(errors === _errs40){
if(isTable(data10)){
const _errs42 = errors;
for(const key4 in data10){
if(!((((((key4 === "line") || (key4 === "match")) || (key4 === "absent")) || (key4 === "after")) || (key4 === "before")) || (key4 === "last"))){
return refuse(validate40, instancePath+"/lines/" + i1, texts[0]);
break;
}
}
if(_errs42 === errors){
if(data10.line !== undefined){
let data11 = data10.line;
const _errs43 = errors;
if(errors === _errs43){
if(typeof data11 === "string"){
if(!pattern93.test(data11)){
return refuse(validate40, instancePath+"/lines/" + i1+"/line", "must match pattern \""+"^[^\\n\\r]*$"+"\"");
}
else {
if(data11.length > 10000 && [...data11].length > 10000){
return refuse(validate40, instancePath+"/lines/" + i1+"/line", texts[76]);
}
}
}
else {
return refuse(validate40, instancePath+"/lines/" + i1+"/line", texts[1]);
}
}
var valid7 = _errs43 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data10.match !== undefined){
let data12 = data10.match;
const _errs45 = errors;
if(errors === _errs45){
if(typeof data12 === "string"){
if(data12.length > 1000 && [...data12].length > 1000){
return refuse(validate40, instancePath+"/lines/" + i1+"/match", texts[71]);
}
else {
if(data12.length < 1){
return refuse(validate40, instancePath+"/lines/" + i1+"/match", texts[18]);
}
}
}
else {
return refuse(validate40, instancePath+"/lines/" + i1+"/match", texts[1]);
}
}
var valid7 = _errs45 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data10.absent !== undefined){
const _errs47 = errors;
if(typeof data10.absent !== "boolean"){
return refuse(validate40, instancePath+"/lines/" + i1+"/absent", texts[22]);
}
var valid7 = _errs47 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data10.after !== undefined){
let data14 = data10.after;
const _errs49 = errors;
if(errors === _errs49){
if(typeof data14 === "string"){
if(data14.length > 1000 && [...data14].length > 1000){
return refuse(validate40, instancePath+"/lines/" + i1+"/after", texts[71]);
}
else {
if(data14.length < 1){
return refuse(validate40, instancePath+"/lines/" + i1+"/after", texts[18]);
}
}
}
else {
return refuse(validate40, instancePath+"/lines/" + i1+"/after", texts[1]);
}
}
var valid7 = _errs49 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data10.before !== undefined){
let data15 = data10.before;
const _errs51 = errors;
if(errors === _errs51){
if(typeof data15 === "string"){
if(data15.length > 1000 && [...data15].length > 1000){
return refuse(validate40, instancePath+"/lines/" + i1+"/before", texts[71]);
}
else {
if(data15.length < 1){
return refuse(validate40, instancePath+"/lines/" + i1+"/before", texts[18]);
}
}
}
else {
return refuse(validate40, instancePath+"/lines/" + i1+"/before", texts[1]);
}
}
var valid7 = _errs51 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data10.last !== undefined){
const _errs53 = errors;
if(typeof data10.last !== "boolean"){
return refuse(validate40, instancePath+"/lines/" + i1+"/last", texts[22]);
}
var valid7 = _errs53 === errors;
}
else {
var valid7 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate40, instancePath+"/lines/" + i1, texts[15]);
}
}
var valid6 = _errs40 === errors;
if(!valid6){
break;
}
}
}
}
else {
return refuse(validate40, instancePath+"/lines", texts[11]);
}
}
var valid0 = _errs38 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.blocks !== undefined){
let data17 = data.blocks;
const _errs55 = errors;
if(errors === _errs55){
if(isTable(data17)){
for(const key5 in data17){
const _errs57 = errors;
if(errors === _errs57){
if(typeof key5 === "string"){
if(!pattern117.test(key5)){
vErrors = noted(vErrors, instancePath+"/blocks", "must match pattern \""+"^[A-Za-z0-9][A-Za-z0-9._:/-]*( [A-Za-z0-9._:/-]+)*$"+"\"");
errors++;
}
else {
if(key5.length > 100 && [...key5].length > 100){
vErrors = noted(vErrors, instancePath+"/blocks", texts[54]);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+"/blocks", texts[1]);
errors++;
}
}
var valid8 = _errs57 === errors;
if(!valid8){
vErrors = noted(vErrors, instancePath+"/blocks", texts[50]);
errors++;
validate40.errors = vErrors;
return false;
break;
}
}
if(valid8){
for(const key6 in data17){
let data18 = data17[key6];
const _errs60 = errors;
if(errors === _errs60){
if(typeof data18 === "string"){
if(data18.length > 1000000 && [...data18].length > 1000000){
return refuse(validate40, instancePath+"/blocks/" + key6.replace(/[~/]/g, escaped), texts[77]);
}
}
else {
return refuse(validate40, instancePath+"/blocks/" + key6.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid9 = _errs60 === errors;
if(!valid9){
break;
}
}
}
}
else {
return refuse(validate40, instancePath+"/blocks", texts[15]);
}
}
var valid0 = _errs55 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.marks !== undefined){
let data19 = data.marks;
const _errs62 = errors;
if(typeof data19 !== "string"){
return refuse(validate40, instancePath+"/marks", texts[1]);
}
if(!((data19 === "rolecall") || (data19 === "plain"))){
return refuse(validate40, instancePath+"/marks", texts[35]);
}
var valid0 = _errs62 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.comment !== undefined){
let data20 = data.comment;
const _errs64 = errors;
if(errors === _errs64){
if(typeof data20 === "string"){
if(!pattern118.test(data20)){
return refuse(validate40, instancePath+"/comment", "must match pattern \""+"^[^\\s\\w]+$"+"\"");
}
else {
if(data20.length > 10 && [...data20].length > 10){
return refuse(validate40, instancePath+"/comment", texts[78]);
}
}
}
else {
return refuse(validate40, instancePath+"/comment", texts[1]);
}
}
var valid0 = _errs64 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.owner !== undefined){
let data21 = data.owner;
const _errs66 = errors;
if(errors === _errs66){
if(typeof data21 === "string"){
if(!pattern52.test(data21)){
return refuse(validate40, instancePath+"/owner", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate40, instancePath+"/owner", texts[1]);
}
}
var valid0 = _errs66 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.group !== undefined){
let data22 = data.group;
const _errs68 = errors;
if(errors === _errs68){
if(typeof data22 === "string"){
if(!pattern52.test(data22)){
return refuse(validate40, instancePath+"/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate40, instancePath+"/group", texts[1]);
}
}
var valid0 = _errs68 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data23 = data.mode;
const _errs70 = errors;
if(!(((typeof data23 == "number") && (!(data23 % 1) && !isNaN(data23))) && (isFinite(data23)))){
return refuse(validate40, instancePath+"/mode", texts[3]);
}
if(errors === _errs70){
if((typeof data23 == "number") && (isFinite(data23))){
if(data23 > 4095 || isNaN(data23)){
return refuse(validate40, instancePath+"/mode", texts[58]);
}
else {
if(data23 < 0 || isNaN(data23)){
return refuse(validate40, instancePath+"/mode", texts[6]);
}
}
}
}
var valid0 = _errs70 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.keepOwnership !== undefined){
const _errs72 = errors;
if(typeof data.keepOwnership !== "boolean"){
return refuse(validate40, instancePath+"/keepOwnership", texts[22]);
}
var valid0 = _errs72 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.replacesLink !== undefined){
const _errs74 = errors;
if(typeof data.replacesLink !== "boolean"){
return refuse(validate40, instancePath+"/replacesLink", texts[22]);
}
var valid0 = _errs74 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.validate !== undefined){
let data26 = data.validate;
const _errs76 = errors;
if(errors === _errs76){
if(Array.isArray(data26)){
if(data26.length > 256){
return refuse(validate40, instancePath+"/validate", texts[39]);
}
else {
if(data26.length < 1){
return refuse(validate40, instancePath+"/validate", texts[28]);
}
else {
var valid10 = true;
const len2 = data26.length;
for(let i2=0; i2<len2; i2++){
let data27 = data26[i2];
const _errs78 = errors;
if(errors === _errs78){
if(typeof data27 === "string"){
if(data27.length > 65536 && [...data27].length > 65536){
return refuse(validate40, instancePath+"/validate/" + i2, texts[21]);
}
}
else {
return refuse(validate40, instancePath+"/validate/" + i2, texts[1]);
}
}
var valid10 = _errs78 === errors;
if(!valid10){
break;
}
}
}
}
}
else {
return refuse(validate40, instancePath+"/validate", texts[11]);
}
}
var valid0 = _errs76 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate40, instancePath, texts[15]);
}
}
validate40.errors = vErrors;
return errors === 0;
}

export const params_filesystem = validate41;
const schema51 = {};
const pattern122 = new RegExp("^[A-Za-z0-9_.-]{1,12}$", "u");

function validate41(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.device === undefined) && (missing0 = "device")) || ((data.type === undefined) && (missing0 = "type"))){
return refuse(validate41, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "device") || (key0 === "type")) || (key0 === "label")) || (key0 === "options")) || (key0 === "grow"))){
return refuse(validate41, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.device !== undefined){
let data0 = data.device;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate41, instancePath+"/device", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate41, instancePath+"/device", texts[34]);
}
}
}
else {
return refuse(validate41, instancePath+"/device", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data1 = data.type;
const _errs4 = errors;
if(typeof data1 !== "string"){
return refuse(validate41, instancePath+"/type", texts[1]);
}
if(!(((data1 === "ext4") || (data1 === "xfs")) || (data1 === "btrfs"))){
return refuse(validate41, instancePath+"/type", texts[35]);
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.label !== undefined){
let data2 = data.label;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern122.test(data2)){
return refuse(validate41, instancePath+"/label", "must match pattern \""+"^[A-Za-z0-9_.-]{1,12}$"+"\"");
}
}
else {
return refuse(validate41, instancePath+"/label", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data3 = data.options;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 256){
return refuse(validate41, instancePath+"/options", texts[39]);
}
else {
if(data3.length < 1){
return refuse(validate41, instancePath+"/options", texts[28]);
}
else {
var valid1 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(data4.length > 65536 && [...data4].length > 65536){
return refuse(validate41, instancePath+"/options/" + i0, texts[21]);
}
}
else {
return refuse(validate41, instancePath+"/options/" + i0, texts[1]);
}
}
var valid1 = _errs10 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate41, instancePath+"/options", texts[11]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.grow !== undefined){
const _errs12 = errors;
if(typeof data.grow !== "boolean"){
return refuse(validate41, instancePath+"/grow", texts[22]);
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate41, instancePath, texts[15]);
}
}
validate41.errors = vErrors;
return errors === 0;
}

export const params_firewall = validate42;
const schema52 = {};
const pattern123 = new RegExp("^[a-z][a-z0-9_]{0,30}$", "u");
const pattern124 = new RegExp("^\\d{1,5}-\\d{1,5}$", "u");
const pattern125 = new RegExp("^(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\\/\\d{1,3})?$", "u");
const pattern126 = new RegExp("^[\\w .,:()/-]+$", "u");

function validate42(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.ingress === undefined){
data.ingress = [];
}
if(data.egress === undefined){
data.egress = [];
}
if(data.ingressPolicy === undefined){
data.ingressPolicy = "drop";
}
if(data.egressPolicy === undefined){
data.egressPolicy = "accept";
}
if(data.allowController === undefined){
data.allowController = true;
}
if(data.undoAfterMs === undefined){
data.undoAfterMs = 60000;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate42, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((((key0 === "name") || (key0 === "ingress")) || (key0 === "egress")) || (key0 === "ingressPolicy")) || (key0 === "publishedPorts")) || (key0 === "egressPolicy")) || (key0 === "allowController")) || (key0 === "undoAfterMs"))){
return refuse(validate42, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern123.test(data0)){
return refuse(validate42, instancePath+"/name", "must match pattern \""+"^[a-z][a-z0-9_]{0,30}$"+"\"");
}
}
else {
return refuse(validate42, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.ingress;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 1000){
return refuse(validate42, instancePath+"/ingress", texts[23]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(isTable(data2)){
if(data2.protocol === undefined){
data2.protocol = "tcp";
}
if(data2.action === undefined){
data2.action = "accept";
}
const _errs8 = errors;
for(const key1 in data2){
if(!(((((key1 === "protocol") || (key1 === "ports")) || (key1 === "peers")) || (key1 === "action")) || (key1 === "comment"))){
return refuse(validate42, instancePath+"/ingress/" + i0, texts[0]);
break;
}
}
if(_errs8 === errors){
let data3 = data2.protocol;
const _errs9 = errors;
if(typeof data3 !== "string"){
return refuse(validate42, instancePath+"/ingress/" + i0+"/protocol", texts[1]);
}
if(!(((data3 === "tcp") || (data3 === "udp")) || (data3 === "any"))){
return refuse(validate42, instancePath+"/ingress/" + i0+"/protocol", texts[35]);
}
var valid2 = _errs9 === errors;
if(valid2){
if(data2.ports !== undefined){
let data4 = data2.ports;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
if(data4.length > 100){
return refuse(validate42, instancePath+"/ingress/" + i0+"/ports", texts[61]);
}
else {
if(data4.length < 1){
return refuse(validate42, instancePath+"/ingress/" + i0+"/ports", texts[28]);
}
else {
var valid3 = true;
const len1 = data4.length;
for(let i1=0; i1<len1; i1++){
let data5 = data4[i1];
const _errs13 = errors;
const _errs14 = errors;
let valid4 = false;
const _errs15 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
vErrors = noted(vErrors, instancePath+"/ingress/" + i0+"/ports/" + i1, texts[3]);
errors++;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 65535 || isNaN(data5)){
vErrors = noted(vErrors, instancePath+"/ingress/" + i0+"/ports/" + i1, texts[30]);
errors++;
}
else {
if(data5 < 1 || isNaN(data5)){
vErrors = noted(vErrors, instancePath+"/ingress/" + i0+"/ports/" + i1, texts[5]);
errors++;
}
}
}
}
var _valid0 = _errs15 === errors;
valid4 = valid4 || _valid0;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data5 === "string"){
if(!pattern124.test(data5)){
vErrors = noted(vErrors, instancePath+"/ingress/" + i0+"/ports/" + i1, "must match pattern \""+"^\\d{1,5}-\\d{1,5}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/ingress/" + i0+"/ports/" + i1, texts[1]);
errors++;
}
}
var _valid0 = _errs17 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
vErrors = noted(vErrors, instancePath+"/ingress/" + i0+"/ports/" + i1, texts[8]);
errors++;
validate42.errors = vErrors;
return false;
}
else {
errors = _errs14;
if(vErrors !== null){
if(_errs14){
vErrors.length = _errs14;
}
else {
vErrors = null;
}
}
}
var valid3 = _errs13 === errors;
if(!valid3){
break;
}
}
}
}
}
else {
return refuse(validate42, instancePath+"/ingress/" + i0+"/ports", texts[11]);
}
}
var valid2 = _errs11 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data2.peers !== undefined){
let data6 = data2.peers;
const _errs19 = errors;
if(errors === _errs19){
if(Array.isArray(data6)){
if(data6.length > 1000){
return refuse(validate42, instancePath+"/ingress/" + i0+"/peers", texts[23]);
}
else {
if(data6.length < 1){
return refuse(validate42, instancePath+"/ingress/" + i0+"/peers", texts[28]);
}
else {
var valid5 = true;
const len2 = data6.length;
for(let i2=0; i2<len2; i2++){
let data7 = data6[i2];
const _errs21 = errors;
if(errors === _errs21){
if(typeof data7 === "string"){
if(!pattern125.test(data7)){
return refuse(validate42, instancePath+"/ingress/" + i0+"/peers/" + i2, "must match pattern \""+"^(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\\/\\d{1,3})?$"+"\"");
}
}
else {
return refuse(validate42, instancePath+"/ingress/" + i0+"/peers/" + i2, texts[1]);
}
}
var valid5 = _errs21 === errors;
if(!valid5){
break;
}
}
}
}
}
else {
return refuse(validate42, instancePath+"/ingress/" + i0+"/peers", texts[11]);
}
}
var valid2 = _errs19 === errors;
}
else {
var valid2 = true;
}
if(valid2){
let data8 = data2.action;
const _errs23 = errors;
if(typeof data8 !== "string"){
return refuse(validate42, instancePath+"/ingress/" + i0+"/action", texts[1]);
}
if(!(((data8 === "accept") || (data8 === "drop")) || (data8 === "reject"))){
return refuse(validate42, instancePath+"/ingress/" + i0+"/action", texts[35]);
}
var valid2 = _errs23 === errors;
if(valid2){
if(data2.comment !== undefined){
let data9 = data2.comment;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data9 === "string"){
if(!pattern126.test(data9)){
return refuse(validate42, instancePath+"/ingress/" + i0+"/comment", "must match pattern \""+"^[\\w .,:()/-]+$"+"\"");
}
else {
if(data9.length > 100 && [...data9].length > 100){
return refuse(validate42, instancePath+"/ingress/" + i0+"/comment", texts[54]);
}
}
}
else {
return refuse(validate42, instancePath+"/ingress/" + i0+"/comment", texts[1]);
}
}
var valid2 = _errs25 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
}
}
else {
return refuse(validate42, instancePath+"/ingress/" + i0, texts[15]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate42, instancePath+"/ingress", texts[11]);
}
}
var valid0 = _errs4 === errors;
if(valid0){
let data10 = data.egress;
const _errs27 = errors;
if(errors === _errs27){
if(Array.isArray(data10)){
if(data10.length > 1000){
return refuse(validate42, instancePath+"/egress", texts[23]);
}
else {
var valid6 = true;
const len3 = data10.length;
for(let i3=0; i3<len3; i3++){
let data11 = data10[i3];
const _errs29 = errors;
if(errors === _errs29){
if(isTable(data11)){
if(data11.protocol === undefined){
data11.protocol = "tcp";
}
if(data11.action === undefined){
data11.action = "accept";
}
const _errs31 = errors;
for(const key2 in data11){
if(!((((((key2 === "protocol") || (key2 === "ports")) || (key2 === "peers")) || (key2 === "action")) || (key2 === "comment")) || (key2 === "user"))){
return refuse(validate42, instancePath+"/egress/" + i3, texts[0]);
break;
}
}
if(_errs31 === errors){
let data12 = data11.protocol;
const _errs32 = errors;
if(typeof data12 !== "string"){
return refuse(validate42, instancePath+"/egress/" + i3+"/protocol", texts[1]);
}
if(!(((data12 === "tcp") || (data12 === "udp")) || (data12 === "any"))){
return refuse(validate42, instancePath+"/egress/" + i3+"/protocol", texts[35]);
}
var valid7 = _errs32 === errors;
if(valid7){
if(data11.ports !== undefined){
let data13 = data11.ports;
const _errs34 = errors;
if(errors === _errs34){
if(Array.isArray(data13)){
if(data13.length > 100){
return refuse(validate42, instancePath+"/egress/" + i3+"/ports", texts[61]);
}
else {
if(data13.length < 1){
return refuse(validate42, instancePath+"/egress/" + i3+"/ports", texts[28]);
}
else {
var valid8 = true;
const len4 = data13.length;
for(let i4=0; i4<len4; i4++){
let data14 = data13[i4];
const _errs36 = errors;
const _errs37 = errors;
let valid9 = false;
const _errs38 = errors;
if(!(((typeof data14 == "number") && (!(data14 % 1) && !isNaN(data14))) && (isFinite(data14)))){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/ports/" + i4, texts[3]);
errors++;
}
if(errors === _errs38){
if((typeof data14 == "number") && (isFinite(data14))){
if(data14 > 65535 || isNaN(data14)){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/ports/" + i4, texts[30]);
errors++;
}
else {
if(data14 < 1 || isNaN(data14)){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/ports/" + i4, texts[5]);
errors++;
}
}
}
}
var _valid1 = _errs38 === errors;
valid9 = valid9 || _valid1;
const _errs40 = errors;
if(errors === _errs40){
if(typeof data14 === "string"){
if(!pattern124.test(data14)){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/ports/" + i4, "must match pattern \""+"^\\d{1,5}-\\d{1,5}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/ports/" + i4, texts[1]);
errors++;
}
}
var _valid1 = _errs40 === errors;
valid9 = valid9 || _valid1;
if(!valid9){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/ports/" + i4, texts[8]);
errors++;
validate42.errors = vErrors;
return false;
}
else {
errors = _errs37;
if(vErrors !== null){
if(_errs37){
vErrors.length = _errs37;
}
else {
vErrors = null;
}
}
}
var valid8 = _errs36 === errors;
if(!valid8){
break;
}
}
}
}
}
else {
return refuse(validate42, instancePath+"/egress/" + i3+"/ports", texts[11]);
}
}
var valid7 = _errs34 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data11.peers !== undefined){
let data15 = data11.peers;
const _errs42 = errors;
if(errors === _errs42){
if(Array.isArray(data15)){
if(data15.length > 1000){
return refuse(validate42, instancePath+"/egress/" + i3+"/peers", texts[23]);
}
else {
if(data15.length < 1){
return refuse(validate42, instancePath+"/egress/" + i3+"/peers", texts[28]);
}
else {
var valid10 = true;
const len5 = data15.length;
for(let i5=0; i5<len5; i5++){
let data16 = data15[i5];
const _errs44 = errors;
const _errs45 = errors;
let valid11 = false;
const _errs46 = errors;
if(errors === _errs46){
if(typeof data16 === "string"){
if(!pattern125.test(data16)){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/peers/" + i5, "must match pattern \""+"^(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\\/\\d{1,3})?$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/peers/" + i5, texts[1]);
errors++;
}
}
var _valid2 = _errs46 === errors;
valid11 = valid11 || _valid2;
const _errs48 = errors;
if(typeof data16 !== "string"){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/peers/" + i5, texts[1]);
errors++;
}
if("self" !== data16){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/peers/" + i5, texts[2]);
errors++;
}
var _valid2 = _errs48 === errors;
valid11 = valid11 || _valid2;
if(!valid11){
vErrors = noted(vErrors, instancePath+"/egress/" + i3+"/peers/" + i5, texts[8]);
errors++;
validate42.errors = vErrors;
return false;
}
else {
errors = _errs45;
if(vErrors !== null){
if(_errs45){
vErrors.length = _errs45;
}
else {
vErrors = null;
}
}
}
var valid10 = _errs44 === errors;
if(!valid10){
break;
}
}
}
}
}
else {
return refuse(validate42, instancePath+"/egress/" + i3+"/peers", texts[11]);
}
}
var valid7 = _errs42 === errors;
}
else {
var valid7 = true;
}
if(valid7){
let data17 = data11.action;
const _errs50 = errors;
if(typeof data17 !== "string"){
return refuse(validate42, instancePath+"/egress/" + i3+"/action", texts[1]);
}
if(!(((data17 === "accept") || (data17 === "drop")) || (data17 === "reject"))){
return refuse(validate42, instancePath+"/egress/" + i3+"/action", texts[35]);
}
var valid7 = _errs50 === errors;
if(valid7){
if(data11.comment !== undefined){
let data18 = data11.comment;
const _errs52 = errors;
if(errors === _errs52){
if(typeof data18 === "string"){
if(!pattern126.test(data18)){
return refuse(validate42, instancePath+"/egress/" + i3+"/comment", "must match pattern \""+"^[\\w .,:()/-]+$"+"\"");
}
else {
if(data18.length > 100 && [...data18].length > 100){
return refuse(validate42, instancePath+"/egress/" + i3+"/comment", texts[54]);
}
}
}
else {
return refuse(validate42, instancePath+"/egress/" + i3+"/comment", texts[1]);
}
}
var valid7 = _errs52 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data11.user !== undefined){
let data19 = data11.user;
const _errs54 = errors;
if(errors === _errs54){
if(typeof data19 === "string"){
if(!pattern52.test(data19)){
return refuse(validate42, instancePath+"/egress/" + i3+"/user", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate42, instancePath+"/egress/" + i3+"/user", texts[1]);
}
}
var valid7 = _errs54 === errors;
}
else {
var valid7 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate42, instancePath+"/egress/" + i3, texts[15]);
}
}
var valid6 = _errs29 === errors;
if(!valid6){
break;
}
}
}
}
else {
return refuse(validate42, instancePath+"/egress", texts[11]);
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data20 = data.ingressPolicy;
const _errs56 = errors;
if(typeof data20 !== "string"){
return refuse(validate42, instancePath+"/ingressPolicy", texts[1]);
}
if(!((data20 === "accept") || (data20 === "drop"))){
return refuse(validate42, instancePath+"/ingressPolicy", texts[35]);
}
var valid0 = _errs56 === errors;
if(valid0){
if(data.publishedPorts !== undefined){
let data21 = data.publishedPorts;
const _errs58 = errors;
if(typeof data21 !== "string"){
return refuse(validate42, instancePath+"/publishedPorts", texts[1]);
}
if(!((data21 === "filter") || (data21 === "open"))){
return refuse(validate42, instancePath+"/publishedPorts", texts[35]);
}
var valid0 = _errs58 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data22 = data.egressPolicy;
const _errs60 = errors;
if(typeof data22 !== "string"){
return refuse(validate42, instancePath+"/egressPolicy", texts[1]);
}
if(!((data22 === "accept") || (data22 === "drop"))){
return refuse(validate42, instancePath+"/egressPolicy", texts[35]);
}
var valid0 = _errs60 === errors;
if(valid0){
const _errs62 = errors;
if(typeof data.allowController !== "boolean"){
return refuse(validate42, instancePath+"/allowController", texts[22]);
}
var valid0 = _errs62 === errors;
if(valid0){
let data24 = data.undoAfterMs;
const _errs64 = errors;
if(!(((typeof data24 == "number") && (!(data24 % 1) && !isNaN(data24))) && (isFinite(data24)))){
return refuse(validate42, instancePath+"/undoAfterMs", texts[3]);
}
if(errors === _errs64){
if((typeof data24 == "number") && (isFinite(data24))){
if(data24 > 600000 || isNaN(data24)){
return refuse(validate42, instancePath+"/undoAfterMs", texts[12]);
}
else {
if(data24 < 10000 || isNaN(data24)){
return refuse(validate42, instancePath+"/undoAfterMs", texts[79]);
}
}
}
}
var valid0 = _errs64 === errors;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate42, instancePath, texts[15]);
}
}
validate42.errors = vErrors;
return errors === 0;
}

export const params_git = validate43;
const schema53 = {};
const pattern132 = new RegExp("^[^-\\s][^\\n\\r\\0]*$", "u");
const pattern133 = new RegExp("^[\\w][\\w.+/@-]*$", "u");

function validate43(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((((data.path === undefined) && (missing0 = "path")) || ((data.repository === undefined) && (missing0 = "repository"))) || ((data.ref === undefined) && (missing0 = "ref"))){
return refuse(validate43, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((key0 === "path") || (key0 === "repository")) || (key0 === "ref")) || (key0 === "depth")) || (key0 === "user")) || (key0 === "environment"))){
return refuse(validate43, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate43, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate43, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate43, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data1 = data.repository;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern132.test(data1)){
return refuse(validate43, instancePath+"/repository", "must match pattern \""+"^[^-\\s][^\\n\\r\\0]*$"+"\"");
}
else {
if(data1.length > 2048 && [...data1].length > 2048){
return refuse(validate43, instancePath+"/repository", texts[33]);
}
}
}
else {
return refuse(validate43, instancePath+"/repository", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data2 = data.ref;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern133.test(data2)){
return refuse(validate43, instancePath+"/ref", "must match pattern \""+"^[\\w][\\w.+/@-]*$"+"\"");
}
else {
if(data2.length > 255 && [...data2].length > 255){
return refuse(validate43, instancePath+"/ref", texts[29]);
}
}
}
else {
return refuse(validate43, instancePath+"/ref", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.depth !== undefined){
let data3 = data.depth;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
return refuse(validate43, instancePath+"/depth", texts[3]);
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 9007199254740991 || isNaN(data3)){
return refuse(validate43, instancePath+"/depth", texts[4]);
}
else {
if(data3 < 1 || isNaN(data3)){
return refuse(validate43, instancePath+"/depth", texts[5]);
}
}
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.user !== undefined){
let data4 = data.user;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern52.test(data4)){
return refuse(validate43, instancePath+"/user", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate43, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.environment !== undefined){
let data5 = data.environment;
const _errs12 = errors;
if(errors === _errs12){
if(isTable(data5)){
for(const key1 in data5){
const _errs14 = errors;
if(errors === _errs14){
if(typeof key1 === "string"){
if(!pattern69.test(key1)){
vErrors = noted(vErrors, instancePath+"/environment", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_]*$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/environment", texts[1]);
errors++;
}
}
var valid1 = _errs14 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/environment", texts[50]);
errors++;
validate43.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data5){
let data6 = data5[key2];
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(data6.length > 65536 && [...data6].length > 65536){
return refuse(validate43, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[21]);
}
}
else {
return refuse(validate43, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid2 = _errs17 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate43, instancePath+"/environment", texts[15]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate43, instancePath, texts[15]);
}
}
validate43.errors = vErrors;
return errors === 0;
}

export const params_group = validate44;
const schema54 = {};
const pattern136 = new RegExp("^[A-Za-z_][A-Za-z0-9_.-]*\\$?$", "u");

function validate44(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.system === undefined){
data.system = false;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate44, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "gid")) || (key0 === "system"))){
return refuse(validate44, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern136.test(data0)){
return refuse(validate44, instancePath+"/name", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_.-]*\\$?$"+"\"");
}
else {
if(data0.length > 32 && [...data0].length > 32){
return refuse(validate44, instancePath+"/name", texts[80]);
}
}
}
else {
return refuse(validate44, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.gid !== undefined){
let data1 = data.gid;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
return refuse(validate44, instancePath+"/gid", texts[3]);
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 4294967294 || isNaN(data1)){
return refuse(validate44, instancePath+"/gid", texts[81]);
}
else {
if(data1 < 0 || isNaN(data1)){
return refuse(validate44, instancePath+"/gid", texts[6]);
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs6 = errors;
if(typeof data.system !== "boolean"){
return refuse(validate44, instancePath+"/system", texts[22]);
}
var valid0 = _errs6 === errors;
}
}
}
}
}
else {
return refuse(validate44, instancePath, texts[15]);
}
}
validate44.errors = vErrors;
return errors === 0;
}

export const params_guardedFile = validate45;
const schema55 = {};

function validate45(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.owner === undefined){
data.owner = "root";
}
if(data.group === undefined){
data.group = "root";
}
if(data.mode === undefined){
data.mode = 420;
}
if(data.undoAfterMs === undefined){
data.undoAfterMs = 60000;
}
let missing0;
if((((data.path === undefined) && (missing0 = "path")) || ((data.content === undefined) && (missing0 = "content"))) || ((data.apply === undefined) && (missing0 = "apply"))){
return refuse(validate45, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((((key0 === "path") || (key0 === "content")) || (key0 === "apply")) || (key0 === "owner")) || (key0 === "group")) || (key0 === "mode")) || (key0 === "validate")) || (key0 === "undoAfterMs"))){
return refuse(validate45, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate45, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate45, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate45, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data1 = data.content;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 1000000 && [...data1].length > 1000000){
return refuse(validate45, instancePath+"/content", texts[77]);
}
}
else {
return refuse(validate45, instancePath+"/content", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.apply !== undefined){
let data2 = data.apply;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 256){
return refuse(validate45, instancePath+"/apply", texts[39]);
}
else {
if(data2.length < 1){
return refuse(validate45, instancePath+"/apply", texts[28]);
}
else {
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 65536 && [...data3].length > 65536){
return refuse(validate45, instancePath+"/apply/" + i0, texts[21]);
}
}
else {
return refuse(validate45, instancePath+"/apply/" + i0, texts[1]);
}
}
var valid1 = _errs8 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate45, instancePath+"/apply", texts[11]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.owner;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern52.test(data4)){
return refuse(validate45, instancePath+"/owner", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate45, instancePath+"/owner", texts[1]);
}
}
var valid0 = _errs10 === errors;
if(valid0){
let data5 = data.group;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern52.test(data5)){
return refuse(validate45, instancePath+"/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate45, instancePath+"/group", texts[1]);
}
}
var valid0 = _errs12 === errors;
if(valid0){
let data6 = data.mode;
const _errs14 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
return refuse(validate45, instancePath+"/mode", texts[3]);
}
if(errors === _errs14){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 4095 || isNaN(data6)){
return refuse(validate45, instancePath+"/mode", texts[58]);
}
else {
if(data6 < 0 || isNaN(data6)){
return refuse(validate45, instancePath+"/mode", texts[6]);
}
}
}
}
var valid0 = _errs14 === errors;
if(valid0){
if(data.validate !== undefined){
let data7 = data.validate;
const _errs16 = errors;
if(errors === _errs16){
if(Array.isArray(data7)){
if(data7.length > 256){
return refuse(validate45, instancePath+"/validate", texts[39]);
}
else {
if(data7.length < 1){
return refuse(validate45, instancePath+"/validate", texts[28]);
}
else {
var valid2 = true;
const len1 = data7.length;
for(let i1=0; i1<len1; i1++){
let data8 = data7[i1];
const _errs18 = errors;
if(errors === _errs18){
if(typeof data8 === "string"){
if(data8.length > 65536 && [...data8].length > 65536){
return refuse(validate45, instancePath+"/validate/" + i1, texts[21]);
}
}
else {
return refuse(validate45, instancePath+"/validate/" + i1, texts[1]);
}
}
var valid2 = _errs18 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
return refuse(validate45, instancePath+"/validate", texts[11]);
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data9 = data.undoAfterMs;
const _errs20 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
return refuse(validate45, instancePath+"/undoAfterMs", texts[3]);
}
if(errors === _errs20){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 600000 || isNaN(data9)){
return refuse(validate45, instancePath+"/undoAfterMs", texts[12]);
}
else {
if(data9 < 10000 || isNaN(data9)){
return refuse(validate45, instancePath+"/undoAfterMs", texts[79]);
}
}
}
}
var valid0 = _errs20 === errors;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate45, instancePath, texts[15]);
}
}
validate45.errors = vErrors;
return errors === 0;
}

export const params_hostname = validate46;
const schema56 = {};
const pattern140 = new RegExp("^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*$", "u");

function validate46(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate46, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(key0 === "name")){
return refuse(validate46, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern140.test(data0)){
return refuse(validate46, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*$"+"\"");
}
else {
if(data0.length > 64 && [...data0].length > 64){
return refuse(validate46, instancePath+"/name", texts[17]);
}
}
}
else {
return refuse(validate46, instancePath+"/name", texts[1]);
}
}
}
}
}
}
else {
return refuse(validate46, instancePath, texts[15]);
}
}
validate46.errors = vErrors;
return errors === 0;
}

export const params_hostsEntry = validate47;
const schema57 = {};
const pattern141 = new RegExp("^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$", "u");
const pattern142 = new RegExp("^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$", "u");
const pattern143 = new RegExp("^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))$", "u");

function validate47(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.aliases === undefined){
data.aliases = [];
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.address === undefined) && (missing0 = "address"))){
return refuse(validate47, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "address")) || (key0 === "aliases"))){
return refuse(validate47, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern141.test(data0)){
return refuse(validate47, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$"+"\"");
}
else {
if(data0.length > 253 && [...data0].length > 253){
return refuse(validate47, instancePath+"/name", texts[40]);
}
}
}
else {
return refuse(validate47, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.address !== undefined){
let data1 = data.address;
const _errs4 = errors;
const _errs5 = errors;
let valid1 = false;
const _errs6 = errors;
const _errs7 = errors;
let valid2 = false;
const _errs8 = errors;
if(errors === _errs8){
if(errors === _errs8){
if(typeof data1 === "string"){
if(!pattern142.test(data1)){
vErrors = noted(vErrors, instancePath+"/address", "must match pattern \""+"^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/address", texts[1]);
errors++;
}
}
}
var _valid1 = _errs8 === errors;
valid2 = valid2 || _valid1;
const _errs10 = errors;
if(errors === _errs10){
if(errors === _errs10){
if(typeof data1 === "string"){
if(!pattern143.test(data1)){
vErrors = noted(vErrors, instancePath+"/address", "must match pattern \""+"^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/address", texts[1]);
errors++;
}
}
}
var _valid1 = _errs10 === errors;
valid2 = valid2 || _valid1;
if(!valid2){
vErrors = noted(vErrors, instancePath+"/address", texts[8]);
errors++;
}
else {
errors = _errs7;
if(vErrors !== null){
if(_errs7){
vErrors.length = _errs7;
}
else {
vErrors = null;
}
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
const _errs12 = errors;
if(errors === _errs12){
if(Array.isArray(data1)){
if(data1.length > 16){
vErrors = noted(vErrors, instancePath+"/address", texts[37]);
errors++;
}
else {
if(data1.length < 1){
vErrors = noted(vErrors, instancePath+"/address", texts[28]);
errors++;
}
else {
var valid3 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs14 = errors;
const _errs15 = errors;
let valid4 = false;
const _errs16 = errors;
if(errors === _errs16){
if(errors === _errs16){
if(typeof data2 === "string"){
if(!pattern142.test(data2)){
vErrors = noted(vErrors, instancePath+"/address/" + i0, "must match pattern \""+"^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/address/" + i0, texts[1]);
errors++;
}
}
}
var _valid2 = _errs16 === errors;
valid4 = valid4 || _valid2;
const _errs18 = errors;
if(errors === _errs18){
if(errors === _errs18){
if(typeof data2 === "string"){
if(!pattern143.test(data2)){
vErrors = noted(vErrors, instancePath+"/address/" + i0, "must match pattern \""+"^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/address/" + i0, texts[1]);
errors++;
}
}
}
var _valid2 = _errs18 === errors;
valid4 = valid4 || _valid2;
if(!valid4){
vErrors = noted(vErrors, instancePath+"/address/" + i0, texts[8]);
errors++;
}
else {
errors = _errs15;
if(vErrors !== null){
if(_errs15){
vErrors.length = _errs15;
}
else {
vErrors = null;
}
}
}
var valid3 = _errs14 === errors;
if(!valid3){
break;
}
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+"/address", texts[11]);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/address", texts[8]);
errors++;
validate47.errors = vErrors;
return false;
}
else {
errors = _errs5;
if(vErrors !== null){
if(_errs5){
vErrors.length = _errs5;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.aliases;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data3)){
if(data3.length > 50){
return refuse(validate47, instancePath+"/aliases", texts[56]);
}
else {
var valid5 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs22 = errors;
if(errors === _errs22){
if(typeof data4 === "string"){
if(!pattern141.test(data4)){
return refuse(validate47, instancePath+"/aliases/" + i1, "must match pattern \""+"^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$"+"\"");
}
else {
if(data4.length > 253 && [...data4].length > 253){
return refuse(validate47, instancePath+"/aliases/" + i1, texts[40]);
}
}
}
else {
return refuse(validate47, instancePath+"/aliases/" + i1, texts[1]);
}
}
var valid5 = _errs22 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate47, instancePath+"/aliases", texts[11]);
}
}
var valid0 = _errs20 === errors;
}
}
}
}
}
else {
return refuse(validate47, instancePath, texts[15]);
}
}
validate47.errors = vErrors;
return errors === 0;
}

export const params_hugepages = validate48;
const schema58 = {};

function validate48(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.enabled === undefined) && (missing0 = "enabled")){
return refuse(validate48, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "enabled") || (key0 === "defrag"))){
return refuse(validate48, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.enabled !== undefined){
let data0 = data.enabled;
const _errs2 = errors;
if(typeof data0 !== "string"){
return refuse(validate48, instancePath+"/enabled", texts[1]);
}
if(!(((data0 === "always") || (data0 === "madvise")) || (data0 === "never"))){
return refuse(validate48, instancePath+"/enabled", texts[35]);
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defrag !== undefined){
let data1 = data.defrag;
const _errs4 = errors;
if(typeof data1 !== "string"){
return refuse(validate48, instancePath+"/defrag", texts[1]);
}
if(!(((((data1 === "always") || (data1 === "defer")) || (data1 === "defer+madvise")) || (data1 === "madvise")) || (data1 === "never"))){
return refuse(validate48, instancePath+"/defrag", texts[35]);
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate48, instancePath, texts[15]);
}
}
validate48.errors = vErrors;
return errors === 0;
}

export const params_kernelModule = validate49;
const schema59 = {};
const pattern147 = new RegExp("^[A-Za-z0-9_-]{1,64}$", "u");
const pattern149 = new RegExp("^[^\\s\"#\\\\]+$", "u");

function validate49(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.options === undefined){
data.options = {};
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate49, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "options")) || (key0 === "blacklist"))){
return refuse(validate49, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern147.test(data0)){
return refuse(validate49, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9_-]{1,64}$"+"\"");
}
}
else {
return refuse(validate49, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.options;
const _errs4 = errors;
if(errors === _errs4){
if(isTable(data1)){
for(const key1 in data1){
const _errs6 = errors;
if(errors === _errs6){
if(typeof key1 === "string"){
if(!pattern147.test(key1)){
vErrors = noted(vErrors, instancePath+"/options", "must match pattern \""+"^[A-Za-z0-9_-]{1,64}$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/options", texts[1]);
errors++;
}
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/options", texts[50]);
errors++;
validate49.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data1){
let data2 = data1[key2];
const _errs9 = errors;
if(errors === _errs9){
if(typeof data2 === "string"){
if(!pattern149.test(data2)){
return refuse(validate49, instancePath+"/options/" + key2.replace(/[~/]/g, escaped), "must match pattern \""+"^[^\\s\"#\\\\]+$"+"\"");
}
else {
if(data2.length > 1024 && [...data2].length > 1024){
return refuse(validate49, instancePath+"/options/" + key2.replace(/[~/]/g, escaped), texts[38]);
}
}
}
else {
return refuse(validate49, instancePath+"/options/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid2 = _errs9 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate49, instancePath+"/options", texts[15]);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.blacklist !== undefined){
const _errs11 = errors;
if(typeof data.blacklist !== "boolean"){
return refuse(validate49, instancePath+"/blacklist", texts[22]);
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
return refuse(validate49, instancePath, texts[15]);
}
}
validate49.errors = vErrors;
return errors === 0;
}

export const params_limits = validate50;
const schema60 = {};
const pattern150 = new RegExp("^([@%]?[A-Za-z_][A-Za-z0-9_.-]*\\$?|[@%]?\\d+(:\\d*)?|[@%]?:\\d+|\\*|%)$", "u");

function validate50(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.domain === undefined) && (missing0 = "domain")){
return refuse(validate50, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "domain") || (key0 === "soft")) || (key0 === "hard"))){
return refuse(validate50, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.domain !== undefined){
let data0 = data.domain;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern150.test(data0)){
return refuse(validate50, instancePath+"/domain", "must match pattern \""+"^([@%]?[A-Za-z_][A-Za-z0-9_.-]*\\$?|[@%]?\\d+(:\\d*)?|[@%]?:\\d+|\\*|%)$"+"\"");
}
else {
if(data0.length > 100 && [...data0].length > 100){
return refuse(validate50, instancePath+"/domain", texts[54]);
}
}
}
else {
return refuse(validate50, instancePath+"/domain", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.soft !== undefined){
let data1 = data.soft;
const _errs4 = errors;
if(errors === _errs4){
if(isTable(data1)){
for(const key1 in data1){
const _errs6 = errors;
if(typeof key1 !== "string"){
vErrors = noted(vErrors, instancePath+"/soft", texts[1]);
errors++;
}
if(!(((((((((((((((((((key1 === "core") || (key1 === "data")) || (key1 === "fsize")) || (key1 === "memlock")) || (key1 === "nofile")) || (key1 === "rss")) || (key1 === "stack")) || (key1 === "cpu")) || (key1 === "nproc")) || (key1 === "as")) || (key1 === "maxlogins")) || (key1 === "maxsyslogins")) || (key1 === "nonewprivs")) || (key1 === "priority")) || (key1 === "locks")) || (key1 === "sigpending")) || (key1 === "msgqueue")) || (key1 === "nice")) || (key1 === "rtprio"))){
vErrors = noted(vErrors, instancePath+"/soft", texts[35]);
errors++;
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/soft", texts[50]);
errors++;
validate50.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data1){
let data2 = data1[key2];
const _errs9 = errors;
const _errs10 = errors;
let valid3 = false;
const _errs11 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
vErrors = noted(vErrors, instancePath+"/soft/" + key2.replace(/[~/]/g, escaped), texts[3]);
errors++;
}
if(errors === _errs11){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 9007199254740991 || isNaN(data2)){
vErrors = noted(vErrors, instancePath+"/soft/" + key2.replace(/[~/]/g, escaped), texts[4]);
errors++;
}
else {
if(data2 < -20 || isNaN(data2)){
vErrors = noted(vErrors, instancePath+"/soft/" + key2.replace(/[~/]/g, escaped), texts[82]);
errors++;
}
}
}
}
var _valid0 = _errs11 === errors;
valid3 = valid3 || _valid0;
const _errs13 = errors;
if(typeof data2 !== "string"){
vErrors = noted(vErrors, instancePath+"/soft/" + key2.replace(/[~/]/g, escaped), texts[1]);
errors++;
}
if("unlimited" !== data2){
vErrors = noted(vErrors, instancePath+"/soft/" + key2.replace(/[~/]/g, escaped), texts[2]);
errors++;
}
var _valid0 = _errs13 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+"/soft/" + key2.replace(/[~/]/g, escaped), texts[8]);
errors++;
validate50.errors = vErrors;
return false;
}
else {
errors = _errs10;
if(vErrors !== null){
if(_errs10){
vErrors.length = _errs10;
}
else {
vErrors = null;
}
}
}
var valid2 = _errs9 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate50, instancePath+"/soft", texts[15]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hard !== undefined){
let data3 = data.hard;
const _errs15 = errors;
if(errors === _errs15){
if(isTable(data3)){
for(const key3 in data3){
const _errs17 = errors;
if(typeof key3 !== "string"){
vErrors = noted(vErrors, instancePath+"/hard", texts[1]);
errors++;
}
if(!(((((((((((((((((((key3 === "core") || (key3 === "data")) || (key3 === "fsize")) || (key3 === "memlock")) || (key3 === "nofile")) || (key3 === "rss")) || (key3 === "stack")) || (key3 === "cpu")) || (key3 === "nproc")) || (key3 === "as")) || (key3 === "maxlogins")) || (key3 === "maxsyslogins")) || (key3 === "nonewprivs")) || (key3 === "priority")) || (key3 === "locks")) || (key3 === "sigpending")) || (key3 === "msgqueue")) || (key3 === "nice")) || (key3 === "rtprio"))){
vErrors = noted(vErrors, instancePath+"/hard", texts[35]);
errors++;
}
var valid4 = _errs17 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+"/hard", texts[50]);
errors++;
validate50.errors = vErrors;
return false;
break;
}
}
if(valid4){
for(const key4 in data3){
let data4 = data3[key4];
const _errs20 = errors;
const _errs21 = errors;
let valid6 = false;
const _errs22 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
vErrors = noted(vErrors, instancePath+"/hard/" + key4.replace(/[~/]/g, escaped), texts[3]);
errors++;
}
if(errors === _errs22){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 9007199254740991 || isNaN(data4)){
vErrors = noted(vErrors, instancePath+"/hard/" + key4.replace(/[~/]/g, escaped), texts[4]);
errors++;
}
else {
if(data4 < -20 || isNaN(data4)){
vErrors = noted(vErrors, instancePath+"/hard/" + key4.replace(/[~/]/g, escaped), texts[82]);
errors++;
}
}
}
}
var _valid1 = _errs22 === errors;
valid6 = valid6 || _valid1;
const _errs24 = errors;
if(typeof data4 !== "string"){
vErrors = noted(vErrors, instancePath+"/hard/" + key4.replace(/[~/]/g, escaped), texts[1]);
errors++;
}
if("unlimited" !== data4){
vErrors = noted(vErrors, instancePath+"/hard/" + key4.replace(/[~/]/g, escaped), texts[2]);
errors++;
}
var _valid1 = _errs24 === errors;
valid6 = valid6 || _valid1;
if(!valid6){
vErrors = noted(vErrors, instancePath+"/hard/" + key4.replace(/[~/]/g, escaped), texts[8]);
errors++;
validate50.errors = vErrors;
return false;
}
else {
errors = _errs21;
if(vErrors !== null){
if(_errs21){
vErrors.length = _errs21;
}
else {
vErrors = null;
}
}
}
var valid5 = _errs20 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate50, instancePath+"/hard", texts[15]);
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
return refuse(validate50, instancePath, texts[15]);
}
}
validate50.errors = vErrors;
return errors === 0;
}

export const params_link = validate51;
const schema61 = {};

function validate51(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.path === undefined) && (missing0 = "path")) || ((data.target === undefined) && (missing0 = "target"))){
return refuse(validate51, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "path") || (key0 === "target")) || (key0 === "requireTarget"))){
return refuse(validate51, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate51, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate51, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate51, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.target !== undefined){
let data1 = data.target;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 4095 && [...data1].length > 4095){
return refuse(validate51, instancePath+"/target", texts[83]);
}
else {
if(data1.length < 1){
return refuse(validate51, instancePath+"/target", texts[18]);
}
}
}
else {
return refuse(validate51, instancePath+"/target", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.requireTarget !== undefined){
const _errs6 = errors;
if(typeof data.requireTarget !== "boolean"){
return refuse(validate51, instancePath+"/requireTarget", texts[22]);
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
return refuse(validate51, instancePath, texts[15]);
}
}
validate51.errors = vErrors;
return errors === 0;
}

export const params_locale = validate52;
const schema62 = {};
const pattern152 = new RegExp("^([a-z]{2,3}_[A-Z]{2}(\\.[A-Za-z0-9-]+)?(@[a-z]+)?|C\\.UTF-8)$", "u");
const pattern153 = new RegExp("^[A-Za-z0-9-]+$", "u");

function validate52(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.charset === undefined){
data.charset = "UTF-8";
}
if(data.default === undefined){
data.default = false;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate52, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "charset")) || (key0 === "default"))){
return refuse(validate52, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern152.test(data0)){
return refuse(validate52, instancePath+"/name", "must match pattern \""+"^([a-z]{2,3}_[A-Z]{2}(\\.[A-Za-z0-9-]+)?(@[a-z]+)?|C\\.UTF-8)$"+"\"");
}
else {
if(data0.length > 60 && [...data0].length > 60){
return refuse(validate52, instancePath+"/name", texts[84]);
}
}
}
else {
return refuse(validate52, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.charset;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern153.test(data1)){
return refuse(validate52, instancePath+"/charset", "must match pattern \""+"^[A-Za-z0-9-]+$"+"\"");
}
else {
if(data1.length > 30 && [...data1].length > 30){
return refuse(validate52, instancePath+"/charset", texts[85]);
}
}
}
else {
return refuse(validate52, instancePath+"/charset", texts[1]);
}
}
var valid0 = _errs4 === errors;
if(valid0){
const _errs6 = errors;
if(typeof data.default !== "boolean"){
return refuse(validate52, instancePath+"/default", texts[22]);
}
var valid0 = _errs6 === errors;
}
}
}
}
}
else {
return refuse(validate52, instancePath, texts[15]);
}
}
validate52.errors = vErrors;
return errors === 0;
}

export const params_logRotate = validate53;
const schema63 = {"properties":{"name":0,"paths":0,"every":0,"keep":0,"size":0,"compress":0,"copyTruncate":0,"create":0,"runAs":0,"afterwards":0}};
const pattern155 = new RegExp("^\\/[^\\s\"{}\\\\]+$", "u");
const pattern156 = new RegExp("^\\d{1,12}[kMG]?$", "u");

function validate53(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.every === undefined){
data.every = "daily";
}
if(data.keep === undefined){
data.keep = 14;
}
if(data.compress === undefined){
data.compress = true;
}
if(data.copyTruncate === undefined){
data.copyTruncate = false;
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.paths === undefined) && (missing0 = "paths"))){
return refuse(validate53, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema63.properties, key0))){
return refuse(validate53, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern91.test(data0)){
return refuse(validate53, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9_-]+$"+"\"");
}
else {
if(data0.length > 100 && [...data0].length > 100){
return refuse(validate53, instancePath+"/name", texts[54]);
}
}
}
else {
return refuse(validate53, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.paths !== undefined){
let data1 = data.paths;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 100){
return refuse(validate53, instancePath+"/paths", texts[61]);
}
else {
if(data1.length < 1){
return refuse(validate53, instancePath+"/paths", texts[28]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern155.test(data2)){
return refuse(validate53, instancePath+"/paths/" + i0, "must match pattern \""+"^\\/[^\\s\"{}\\\\]+$"+"\"");
}
}
else {
return refuse(validate53, instancePath+"/paths/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate53, instancePath+"/paths", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.every;
const _errs8 = errors;
if(typeof data3 !== "string"){
return refuse(validate53, instancePath+"/every", texts[1]);
}
if(!(((((data3 === "hourly") || (data3 === "daily")) || (data3 === "weekly")) || (data3 === "monthly")) || (data3 === "yearly"))){
return refuse(validate53, instancePath+"/every", texts[35]);
}
var valid0 = _errs8 === errors;
if(valid0){
let data4 = data.keep;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
return refuse(validate53, instancePath+"/keep", texts[3]);
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 10000 || isNaN(data4)){
return refuse(validate53, instancePath+"/keep", texts[86]);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate53, instancePath+"/keep", texts[6]);
}
}
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.size !== undefined){
let data5 = data.size;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern156.test(data5)){
return refuse(validate53, instancePath+"/size", "must match pattern \""+"^\\d{1,12}[kMG]?$"+"\"");
}
}
else {
return refuse(validate53, instancePath+"/size", texts[1]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs14 = errors;
if(typeof data.compress !== "boolean"){
return refuse(validate53, instancePath+"/compress", texts[22]);
}
var valid0 = _errs14 === errors;
if(valid0){
const _errs16 = errors;
if(typeof data.copyTruncate !== "boolean"){
return refuse(validate53, instancePath+"/copyTruncate", texts[22]);
}
var valid0 = _errs16 === errors;
if(valid0){
if(data.create !== undefined){
let data8 = data.create;
const _errs18 = errors;
if(errors === _errs18){
if(isTable(data8)){
let missing1;
if((((data8.mode === undefined) && (missing1 = "mode")) || ((data8.owner === undefined) && (missing1 = "owner"))) || ((data8.group === undefined) && (missing1 = "group"))){
return refuse(validate53, instancePath+"/create", lacking(missing1));
}
else {
const _errs20 = errors;
for(const key1 in data8){
if(!(((key1 === "mode") || (key1 === "owner")) || (key1 === "group"))){
return refuse(validate53, instancePath+"/create", texts[0]);
break;
}
}
if(_errs20 === errors){
if(data8.mode !== undefined){
let data9 = data8.mode;
const _errs21 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
return refuse(validate53, instancePath+"/create/mode", texts[3]);
}
if(errors === _errs21){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 4095 || isNaN(data9)){
return refuse(validate53, instancePath+"/create/mode", texts[58]);
}
else {
if(data9 < 0 || isNaN(data9)){
return refuse(validate53, instancePath+"/create/mode", texts[6]);
}
}
}
}
var valid2 = _errs21 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data8.owner !== undefined){
let data10 = data8.owner;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data10 === "string"){
if(!pattern52.test(data10)){
return refuse(validate53, instancePath+"/create/owner", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate53, instancePath+"/create/owner", texts[1]);
}
}
var valid2 = _errs23 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data8.group !== undefined){
let data11 = data8.group;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data11 === "string"){
if(!pattern52.test(data11)){
return refuse(validate53, instancePath+"/create/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate53, instancePath+"/create/group", texts[1]);
}
}
var valid2 = _errs25 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
}
else {
return refuse(validate53, instancePath+"/create", texts[15]);
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runAs !== undefined){
let data12 = data.runAs;
const _errs27 = errors;
if(errors === _errs27){
if(isTable(data12)){
let missing2;
if(((data12.user === undefined) && (missing2 = "user")) || ((data12.group === undefined) && (missing2 = "group"))){
return refuse(validate53, instancePath+"/runAs", lacking(missing2));
}
else {
const _errs29 = errors;
for(const key2 in data12){
if(!((key2 === "user") || (key2 === "group"))){
return refuse(validate53, instancePath+"/runAs", texts[0]);
break;
}
}
if(_errs29 === errors){
if(data12.user !== undefined){
let data13 = data12.user;
const _errs30 = errors;
if(errors === _errs30){
if(typeof data13 === "string"){
if(!pattern52.test(data13)){
return refuse(validate53, instancePath+"/runAs/user", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate53, instancePath+"/runAs/user", texts[1]);
}
}
var valid3 = _errs30 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data12.group !== undefined){
let data14 = data12.group;
const _errs32 = errors;
if(errors === _errs32){
if(typeof data14 === "string"){
if(!pattern52.test(data14)){
return refuse(validate53, instancePath+"/runAs/group", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate53, instancePath+"/runAs/group", texts[1]);
}
}
var valid3 = _errs32 === errors;
}
else {
var valid3 = true;
}
}
}
}
}
else {
return refuse(validate53, instancePath+"/runAs", texts[15]);
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.afterwards !== undefined){
let data15 = data.afterwards;
const _errs34 = errors;
if(errors === _errs34){
if(Array.isArray(data15)){
if(data15.length > 50){
return refuse(validate53, instancePath+"/afterwards", texts[56]);
}
else {
var valid4 = true;
const len1 = data15.length;
for(let i1=0; i1<len1; i1++){
let data16 = data15[i1];
const _errs36 = errors;
if(errors === _errs36){
if(typeof data16 === "string"){
if(!pattern93.test(data16)){
return refuse(validate53, instancePath+"/afterwards/" + i1, "must match pattern \""+"^[^\\n\\r]*$"+"\"");
}
else {
if(data16.length > 5000 && [...data16].length > 5000){
return refuse(validate53, instancePath+"/afterwards/" + i1, texts[65]);
}
}
}
else {
return refuse(validate53, instancePath+"/afterwards/" + i1, texts[1]);
}
}
var valid4 = _errs36 === errors;
if(!valid4){
break;
}
}
}
}
else {
return refuse(validate53, instancePath+"/afterwards", texts[11]);
}
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate53, instancePath, texts[15]);
}
}
validate53.errors = vErrors;
return errors === 0;
}

export const params_mount = validate54;
const schema64 = {};
const pattern163 = new RegExp("^[^\\s%]+$", "u");
const pattern164 = new RegExp("^[a-z0-9._-]{1,32}$", "u");
const pattern165 = new RegExp("^[^\\s,%]+$", "u");

function validate54(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.options === undefined){
data.options = [];
}
if(data.nofail === undefined){
data.nofail = false;
}
let missing0;
if((((data.path === undefined) && (missing0 = "path")) || ((data.source === undefined) && (missing0 = "source"))) || ((data.type === undefined) && (missing0 = "type"))){
return refuse(validate54, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "path") || (key0 === "source")) || (key0 === "type")) || (key0 === "options")) || (key0 === "nofail"))){
return refuse(validate54, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate54, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate54, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate54, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
let data1 = data.source;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern163.test(data1)){
return refuse(validate54, instancePath+"/source", "must match pattern \""+"^[^\\s%]+$"+"\"");
}
else {
if(data1.length > 4096 && [...data1].length > 4096){
return refuse(validate54, instancePath+"/source", texts[34]);
}
}
}
else {
return refuse(validate54, instancePath+"/source", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data2 = data.type;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern164.test(data2)){
return refuse(validate54, instancePath+"/type", "must match pattern \""+"^[a-z0-9._-]{1,32}$"+"\"");
}
}
else {
return refuse(validate54, instancePath+"/type", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.options;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 64){
return refuse(validate54, instancePath+"/options", texts[27]);
}
else {
var valid1 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern165.test(data4)){
return refuse(validate54, instancePath+"/options/" + i0, "must match pattern \""+"^[^\\s,%]+$"+"\"");
}
}
else {
return refuse(validate54, instancePath+"/options/" + i0, texts[1]);
}
}
var valid1 = _errs10 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate54, instancePath+"/options", texts[11]);
}
}
var valid0 = _errs8 === errors;
if(valid0){
const _errs12 = errors;
if(typeof data.nofail !== "boolean"){
return refuse(validate54, instancePath+"/nofail", texts[22]);
}
var valid0 = _errs12 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate54, instancePath, texts[15]);
}
}
validate54.errors = vErrors;
return errors === 0;
}

export const params_mysqlDatabase = validate55;
const schema65 = {};
const pattern166 = new RegExp("^[^\\n\\r\\t\\0]*$", "u");
const pattern167 = new RegExp("^[a-z0-9_]{1,64}$", "u");

function validate55(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate55, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((key0 === "name") || (key0 === "characterSet")) || (key0 === "collation")) || (key0 === "server"))){
return refuse(validate55, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern166.test(data0)){
return refuse(validate55, instancePath+"/name", "must match pattern \""+"^[^\\n\\r\\t\\0]*$"+"\"");
}
else {
if(data0.length > 64 && [...data0].length > 64){
return refuse(validate55, instancePath+"/name", texts[17]);
}
else {
if(data0.length < 1){
return refuse(validate55, instancePath+"/name", texts[18]);
}
}
}
}
else {
return refuse(validate55, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.characterSet !== undefined){
let data1 = data.characterSet;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern167.test(data1)){
return refuse(validate55, instancePath+"/characterSet", "must match pattern \""+"^[a-z0-9_]{1,64}$"+"\"");
}
}
else {
return refuse(validate55, instancePath+"/characterSet", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.collation !== undefined){
let data2 = data.collation;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern167.test(data2)){
return refuse(validate55, instancePath+"/collation", "must match pattern \""+"^[a-z0-9_]{1,64}$"+"\"");
}
}
else {
return refuse(validate55, instancePath+"/collation", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data3 = data.server;
const _errs8 = errors;
if(errors === _errs8){
if(isTable(data3)){
const _errs10 = errors;
for(const key1 in data3){
if(!(((key1 === "host") || (key1 === "port")) || (key1 === "optionFile"))){
return refuse(validate55, instancePath+"/server", texts[0]);
break;
}
}
if(_errs10 === errors){
if(data3.host !== undefined){
let data4 = data3.host;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(data4.length > 255 && [...data4].length > 255){
return refuse(validate55, instancePath+"/server/host", texts[29]);
}
else {
if(data4.length < 1){
return refuse(validate55, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate55, instancePath+"/server/host", texts[1]);
}
}
var valid1 = _errs11 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.port !== undefined){
let data5 = data3.port;
const _errs13 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
return refuse(validate55, instancePath+"/server/port", texts[3]);
}
if(errors === _errs13){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 65535 || isNaN(data5)){
return refuse(validate55, instancePath+"/server/port", texts[30]);
}
else {
if(data5 < 1 || isNaN(data5)){
return refuse(validate55, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid1 = _errs13 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.optionFile !== undefined){
let data6 = data3.optionFile;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data6 === "string"){
if(!pattern35.test(data6)){
return refuse(validate55, instancePath+"/server/optionFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data6.length > 4096 && [...data6].length > 4096){
return refuse(validate55, instancePath+"/server/optionFile", texts[34]);
}
}
}
else {
return refuse(validate55, instancePath+"/server/optionFile", texts[1]);
}
}
var valid1 = _errs15 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
else {
return refuse(validate55, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
return refuse(validate55, instancePath, texts[15]);
}
}
validate55.errors = vErrors;
return errors === 0;
}

export const params_mysqlGrant = validate56;
const schema66 = {};
const pattern171 = new RegExp("^[a-z0-9%_.:/-]{1,255}$", "u");
const pattern173 = new RegExp("^(?!USAGE$|GRANT OPTION$|ALL )[A-Z_]+( [A-Z]+){0,3}$", "u");

function validate56(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.from === undefined){
data.from = "localhost";
}
let missing0;
if((((data.user === undefined) && (missing0 = "user")) || ((data.database === undefined) && (missing0 = "database"))) || ((data.privileges === undefined) && (missing0 = "privileges"))){
return refuse(validate56, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "user") || (key0 === "from")) || (key0 === "database")) || (key0 === "privileges")) || (key0 === "server"))){
return refuse(validate56, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.user !== undefined){
let data0 = data.user;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern166.test(data0)){
return refuse(validate56, instancePath+"/user", "must match pattern \""+"^[^\\n\\r\\t\\0]*$"+"\"");
}
else {
if(data0.length > 80 && [...data0].length > 80){
return refuse(validate56, instancePath+"/user", texts[87]);
}
else {
if(data0.length < 1){
return refuse(validate56, instancePath+"/user", texts[18]);
}
}
}
}
else {
return refuse(validate56, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.from;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern171.test(data1)){
return refuse(validate56, instancePath+"/from", "must match pattern \""+"^[a-z0-9%_.:/-]{1,255}$"+"\"");
}
}
else {
return refuse(validate56, instancePath+"/from", texts[1]);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.database !== undefined){
let data2 = data.database;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern166.test(data2)){
return refuse(validate56, instancePath+"/database", "must match pattern \""+"^[^\\n\\r\\t\\0]*$"+"\"");
}
else {
if(data2.length > 64 && [...data2].length > 64){
return refuse(validate56, instancePath+"/database", texts[17]);
}
else {
if(data2.length < 1){
return refuse(validate56, instancePath+"/database", texts[18]);
}
}
}
}
else {
return refuse(validate56, instancePath+"/database", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.privileges !== undefined){
let data3 = data.privileges;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 100){
return refuse(validate56, instancePath+"/privileges", texts[61]);
}
else {
if(data3.length < 1){
return refuse(validate56, instancePath+"/privileges", texts[28]);
}
else {
var valid1 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern173.test(data4)){
return refuse(validate56, instancePath+"/privileges/" + i0, "must match pattern \""+"^(?!USAGE$|GRANT OPTION$|ALL )[A-Z_]+( [A-Z]+){0,3}$"+"\"");
}
}
else {
return refuse(validate56, instancePath+"/privileges/" + i0, texts[1]);
}
}
var valid1 = _errs10 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate56, instancePath+"/privileges", texts[11]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data5 = data.server;
const _errs12 = errors;
if(errors === _errs12){
if(isTable(data5)){
const _errs14 = errors;
for(const key1 in data5){
if(!(((key1 === "host") || (key1 === "port")) || (key1 === "optionFile"))){
return refuse(validate56, instancePath+"/server", texts[0]);
break;
}
}
if(_errs14 === errors){
if(data5.host !== undefined){
let data6 = data5.host;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data6 === "string"){
if(data6.length > 255 && [...data6].length > 255){
return refuse(validate56, instancePath+"/server/host", texts[29]);
}
else {
if(data6.length < 1){
return refuse(validate56, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate56, instancePath+"/server/host", texts[1]);
}
}
var valid2 = _errs15 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data5.port !== undefined){
let data7 = data5.port;
const _errs17 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
return refuse(validate56, instancePath+"/server/port", texts[3]);
}
if(errors === _errs17){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 65535 || isNaN(data7)){
return refuse(validate56, instancePath+"/server/port", texts[30]);
}
else {
if(data7 < 1 || isNaN(data7)){
return refuse(validate56, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid2 = _errs17 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data5.optionFile !== undefined){
let data8 = data5.optionFile;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data8 === "string"){
if(!pattern35.test(data8)){
return refuse(validate56, instancePath+"/server/optionFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data8.length > 4096 && [...data8].length > 4096){
return refuse(validate56, instancePath+"/server/optionFile", texts[34]);
}
}
}
else {
return refuse(validate56, instancePath+"/server/optionFile", texts[1]);
}
}
var valid2 = _errs19 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
else {
return refuse(validate56, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate56, instancePath, texts[15]);
}
}
validate56.errors = vErrors;
return errors === 0;
}

export const params_mysqlUser = validate57;
const schema67 = {};

function validate57(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.from === undefined){
data.from = "localhost";
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate57, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "name") || (key0 === "from")) || (key0 === "password")) || (key0 === "socket")) || (key0 === "server"))){
return refuse(validate57, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern166.test(data0)){
return refuse(validate57, instancePath+"/name", "must match pattern \""+"^[^\\n\\r\\t\\0]*$"+"\"");
}
else {
if(data0.length > 80 && [...data0].length > 80){
return refuse(validate57, instancePath+"/name", texts[87]);
}
else {
if(data0.length < 1){
return refuse(validate57, instancePath+"/name", texts[18]);
}
}
}
}
else {
return refuse(validate57, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.from;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern171.test(data1)){
return refuse(validate57, instancePath+"/from", "must match pattern \""+"^[a-z0-9%_.:/-]{1,255}$"+"\"");
}
}
else {
return refuse(validate57, instancePath+"/from", texts[1]);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.password !== undefined){
let data2 = data.password;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 256 && [...data2].length > 256){
return refuse(validate57, instancePath+"/password", texts[36]);
}
else {
if(data2.length < 1){
return refuse(validate57, instancePath+"/password", texts[18]);
}
}
}
else {
return refuse(validate57, instancePath+"/password", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.socket !== undefined){
let data3 = data.socket;
const _errs8 = errors;
if(typeof data3 !== "boolean"){
return refuse(validate57, instancePath+"/socket", texts[22]);
}
if(true !== data3){
return refuse(validate57, instancePath+"/socket", texts[2]);
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data4 = data.server;
const _errs10 = errors;
if(errors === _errs10){
if(isTable(data4)){
const _errs12 = errors;
for(const key1 in data4){
if(!(((key1 === "host") || (key1 === "port")) || (key1 === "optionFile"))){
return refuse(validate57, instancePath+"/server", texts[0]);
break;
}
}
if(_errs12 === errors){
if(data4.host !== undefined){
let data5 = data4.host;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data5 === "string"){
if(data5.length > 255 && [...data5].length > 255){
return refuse(validate57, instancePath+"/server/host", texts[29]);
}
else {
if(data5.length < 1){
return refuse(validate57, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate57, instancePath+"/server/host", texts[1]);
}
}
var valid1 = _errs13 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data4.port !== undefined){
let data6 = data4.port;
const _errs15 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
return refuse(validate57, instancePath+"/server/port", texts[3]);
}
if(errors === _errs15){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 65535 || isNaN(data6)){
return refuse(validate57, instancePath+"/server/port", texts[30]);
}
else {
if(data6 < 1 || isNaN(data6)){
return refuse(validate57, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid1 = _errs15 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data4.optionFile !== undefined){
let data7 = data4.optionFile;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data7 === "string"){
if(!pattern35.test(data7)){
return refuse(validate57, instancePath+"/server/optionFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data7.length > 4096 && [...data7].length > 4096){
return refuse(validate57, instancePath+"/server/optionFile", texts[34]);
}
}
}
else {
return refuse(validate57, instancePath+"/server/optionFile", texts[1]);
}
}
var valid1 = _errs17 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
else {
return refuse(validate57, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate57, instancePath, texts[15]);
}
}
validate57.errors = vErrors;
return errors === 0;
}

export const params_package = validate58;
const schema68 = {"properties":{"name":0,"version":0,"atLeast":0,"newest":0,"absent":0,"replaces":0,"recommends":0,"hold":0,"start":0}};
const pattern178 = new RegExp("^([A-Za-z0-9][\\w+.-]*[\\w+.]|[A-Z])(:[a-z0-9_]+)?$", "u");
const pattern179 = new RegExp("^[A-Za-z0-9._+~^:-]+$", "u");

function validate58(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.start === undefined){
data.start = true;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate58, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema68.properties, key0))){
return refuse(validate58, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern178.test(data0)){
return refuse(validate58, instancePath+"/name", "must match pattern \""+"^([A-Za-z0-9][\\w+.-]*[\\w+.]|[A-Z])(:[a-z0-9_]+)?$"+"\"");
}
else {
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate58, instancePath+"/name", texts[20]);
}
}
}
else {
return refuse(validate58, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
let data1 = data.version;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern179.test(data1)){
return refuse(validate58, instancePath+"/version", "must match pattern \""+"^[A-Za-z0-9._+~^:-]+$"+"\"");
}
else {
if(data1.length > 200 && [...data1].length > 200){
return refuse(validate58, instancePath+"/version", texts[20]);
}
}
}
else {
return refuse(validate58, instancePath+"/version", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.atLeast !== undefined){
let data2 = data.atLeast;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern179.test(data2)){
return refuse(validate58, instancePath+"/atLeast", "must match pattern \""+"^[A-Za-z0-9._+~^:-]+$"+"\"");
}
else {
if(data2.length > 200 && [...data2].length > 200){
return refuse(validate58, instancePath+"/atLeast", texts[20]);
}
}
}
else {
return refuse(validate58, instancePath+"/atLeast", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.newest !== undefined){
const _errs8 = errors;
if(typeof data.newest !== "boolean"){
return refuse(validate58, instancePath+"/newest", texts[22]);
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.absent !== undefined){
const _errs10 = errors;
if(typeof data.absent !== "boolean"){
return refuse(validate58, instancePath+"/absent", texts[22]);
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.replaces !== undefined){
let data5 = data.replaces;
const _errs12 = errors;
if(errors === _errs12){
if(Array.isArray(data5)){
if(data5.length > 100){
return refuse(validate58, instancePath+"/replaces", texts[61]);
}
else {
var valid1 = true;
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
let data6 = data5[i0];
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(!pattern178.test(data6)){
return refuse(validate58, instancePath+"/replaces/" + i0, "must match pattern \""+"^([A-Za-z0-9][\\w+.-]*[\\w+.]|[A-Z])(:[a-z0-9_]+)?$"+"\"");
}
else {
if(data6.length > 200 && [...data6].length > 200){
return refuse(validate58, instancePath+"/replaces/" + i0, texts[20]);
}
}
}
else {
return refuse(validate58, instancePath+"/replaces/" + i0, texts[1]);
}
}
var valid1 = _errs14 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate58, instancePath+"/replaces", texts[11]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.recommends !== undefined){
const _errs16 = errors;
if(typeof data.recommends !== "boolean"){
return refuse(validate58, instancePath+"/recommends", texts[22]);
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hold !== undefined){
const _errs18 = errors;
if(typeof data.hold !== "boolean"){
return refuse(validate58, instancePath+"/hold", texts[22]);
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs20 = errors;
if(typeof data.start !== "boolean"){
return refuse(validate58, instancePath+"/start", texts[22]);
}
var valid0 = _errs20 === errors;
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate58, instancePath, texts[15]);
}
}
validate58.errors = vErrors;
return errors === 0;
}

export const params_packageUpdates = validate59;
const schema69 = {};
const pattern182 = new RegExp("^[A-Za-z0-9][\\w+.-]*$", "u");

function validate59(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.only === undefined){
data.only = "all";
}
if(data.except === undefined){
data.except = [];
}
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "only") || (key0 === "except"))){
return refuse(validate59, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
let data0 = data.only;
const _errs2 = errors;
if(typeof data0 !== "string"){
return refuse(validate59, instancePath+"/only", texts[1]);
}
if(!((data0 === "all") || (data0 === "security"))){
return refuse(validate59, instancePath+"/only", texts[35]);
}
var valid0 = _errs2 === errors;
if(valid0){
let data1 = data.except;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 1000){
return refuse(validate59, instancePath+"/except", texts[23]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern182.test(data2)){
return refuse(validate59, instancePath+"/except/" + i0, "must match pattern \""+"^[A-Za-z0-9][\\w+.-]*$"+"\"");
}
else {
if(data2.length > 200 && [...data2].length > 200){
return refuse(validate59, instancePath+"/except/" + i0, texts[20]);
}
}
}
else {
return refuse(validate59, instancePath+"/except/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate59, instancePath+"/except", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
}
}
else {
return refuse(validate59, instancePath, texts[15]);
}
}
validate59.errors = vErrors;
return errors === 0;
}

export const params_postgresDatabase = validate60;
const schema70 = {};
const pattern185 = new RegExp("^[A-Z][A-Z0-9_]{1,20}$", "u");

function validate60(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate60, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((key0 === "name") || (key0 === "owner")) || (key0 === "changeOwner")) || (key0 === "encoding")) || (key0 === "locale")) || (key0 === "server"))){
return refuse(validate60, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern77.test(data0)){
return refuse(validate60, instancePath+"/name", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data0.length > 63 && [...data0].length > 63){
return refuse(validate60, instancePath+"/name", texts[88]);
}
else {
if(data0.length < 1){
return refuse(validate60, instancePath+"/name", texts[18]);
}
}
}
}
else {
return refuse(validate60, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.owner !== undefined){
let data1 = data.owner;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern77.test(data1)){
return refuse(validate60, instancePath+"/owner", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data1.length > 63 && [...data1].length > 63){
return refuse(validate60, instancePath+"/owner", texts[88]);
}
else {
if(data1.length < 1){
return refuse(validate60, instancePath+"/owner", texts[18]);
}
}
}
}
else {
return refuse(validate60, instancePath+"/owner", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.changeOwner !== undefined){
const _errs6 = errors;
if(typeof data.changeOwner !== "boolean"){
return refuse(validate60, instancePath+"/changeOwner", texts[22]);
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.encoding !== undefined){
let data3 = data.encoding;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern185.test(data3)){
return refuse(validate60, instancePath+"/encoding", "must match pattern \""+"^[A-Z][A-Z0-9_]{1,20}$"+"\"");
}
}
else {
return refuse(validate60, instancePath+"/encoding", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.locale !== undefined){
let data4 = data.locale;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern77.test(data4)){
return refuse(validate60, instancePath+"/locale", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data4.length > 63 && [...data4].length > 63){
return refuse(validate60, instancePath+"/locale", texts[88]);
}
else {
if(data4.length < 1){
return refuse(validate60, instancePath+"/locale", texts[18]);
}
}
}
}
else {
return refuse(validate60, instancePath+"/locale", texts[1]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data5 = data.server;
const _errs12 = errors;
if(errors === _errs12){
if(isTable(data5)){
const _errs14 = errors;
for(const key1 in data5){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate60, instancePath+"/server", texts[0]);
break;
}
}
if(_errs14 === errors){
if(data5.host !== undefined){
let data6 = data5.host;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data6 === "string"){
if(data6.length > 255 && [...data6].length > 255){
return refuse(validate60, instancePath+"/server/host", texts[29]);
}
else {
if(data6.length < 1){
return refuse(validate60, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate60, instancePath+"/server/host", texts[1]);
}
}
var valid1 = _errs15 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data5.port !== undefined){
let data7 = data5.port;
const _errs17 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
return refuse(validate60, instancePath+"/server/port", texts[3]);
}
if(errors === _errs17){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 65535 || isNaN(data7)){
return refuse(validate60, instancePath+"/server/port", texts[30]);
}
else {
if(data7 < 1 || isNaN(data7)){
return refuse(validate60, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid1 = _errs17 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data5.user !== undefined){
let data8 = data5.user;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data8 === "string"){
if(!pattern77.test(data8)){
return refuse(validate60, instancePath+"/server/user", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data8.length > 63 && [...data8].length > 63){
return refuse(validate60, instancePath+"/server/user", texts[88]);
}
else {
if(data8.length < 1){
return refuse(validate60, instancePath+"/server/user", texts[18]);
}
}
}
}
else {
return refuse(validate60, instancePath+"/server/user", texts[1]);
}
}
var valid1 = _errs19 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data5.passwordFile !== undefined){
let data9 = data5.passwordFile;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(!pattern35.test(data9)){
return refuse(validate60, instancePath+"/server/passwordFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data9.length > 4096 && [...data9].length > 4096){
return refuse(validate60, instancePath+"/server/passwordFile", texts[34]);
}
}
}
else {
return refuse(validate60, instancePath+"/server/passwordFile", texts[1]);
}
}
var valid1 = _errs21 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data5.sslMode !== undefined){
let data10 = data5.sslMode;
const _errs23 = errors;
if(typeof data10 !== "string"){
return refuse(validate60, instancePath+"/server/sslMode", texts[1]);
}
if(!(((((data10 === "disable") || (data10 === "prefer")) || (data10 === "require")) || (data10 === "verify-ca")) || (data10 === "verify-full"))){
return refuse(validate60, instancePath+"/server/sslMode", texts[35]);
}
var valid1 = _errs23 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data5.authority !== undefined){
let data11 = data5.authority;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data11 === "string"){
if(!pattern35.test(data11)){
return refuse(validate60, instancePath+"/server/authority", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data11.length > 4096 && [...data11].length > 4096){
return refuse(validate60, instancePath+"/server/authority", texts[34]);
}
}
}
else {
return refuse(validate60, instancePath+"/server/authority", texts[1]);
}
}
var valid1 = _errs25 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data5.service !== undefined){
let data12 = data5.service;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data12 === "string"){
if(!pattern77.test(data12)){
return refuse(validate60, instancePath+"/server/service", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data12.length > 63 && [...data12].length > 63){
return refuse(validate60, instancePath+"/server/service", texts[88]);
}
else {
if(data12.length < 1){
return refuse(validate60, instancePath+"/server/service", texts[18]);
}
}
}
}
else {
return refuse(validate60, instancePath+"/server/service", texts[1]);
}
}
var valid1 = _errs27 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate60, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate60, instancePath, texts[15]);
}
}
validate60.errors = vErrors;
return errors === 0;
}

export const params_postgresExtension = validate61;
const schema71 = {};

function validate61(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.database === undefined) && (missing0 = "database"))){
return refuse(validate61, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((key0 === "name") || (key0 === "database")) || (key0 === "version")) || (key0 === "server"))){
return refuse(validate61, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern77.test(data0)){
return refuse(validate61, instancePath+"/name", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data0.length > 63 && [...data0].length > 63){
return refuse(validate61, instancePath+"/name", texts[88]);
}
else {
if(data0.length < 1){
return refuse(validate61, instancePath+"/name", texts[18]);
}
}
}
}
else {
return refuse(validate61, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.database !== undefined){
let data1 = data.database;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern77.test(data1)){
return refuse(validate61, instancePath+"/database", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data1.length > 63 && [...data1].length > 63){
return refuse(validate61, instancePath+"/database", texts[88]);
}
else {
if(data1.length < 1){
return refuse(validate61, instancePath+"/database", texts[18]);
}
}
}
}
else {
return refuse(validate61, instancePath+"/database", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
let data2 = data.version;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern77.test(data2)){
return refuse(validate61, instancePath+"/version", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data2.length > 63 && [...data2].length > 63){
return refuse(validate61, instancePath+"/version", texts[88]);
}
else {
if(data2.length < 1){
return refuse(validate61, instancePath+"/version", texts[18]);
}
}
}
}
else {
return refuse(validate61, instancePath+"/version", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data3 = data.server;
const _errs8 = errors;
if(errors === _errs8){
if(isTable(data3)){
const _errs10 = errors;
for(const key1 in data3){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate61, instancePath+"/server", texts[0]);
break;
}
}
if(_errs10 === errors){
if(data3.host !== undefined){
let data4 = data3.host;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(data4.length > 255 && [...data4].length > 255){
return refuse(validate61, instancePath+"/server/host", texts[29]);
}
else {
if(data4.length < 1){
return refuse(validate61, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate61, instancePath+"/server/host", texts[1]);
}
}
var valid1 = _errs11 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.port !== undefined){
let data5 = data3.port;
const _errs13 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
return refuse(validate61, instancePath+"/server/port", texts[3]);
}
if(errors === _errs13){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 65535 || isNaN(data5)){
return refuse(validate61, instancePath+"/server/port", texts[30]);
}
else {
if(data5 < 1 || isNaN(data5)){
return refuse(validate61, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid1 = _errs13 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.user !== undefined){
let data6 = data3.user;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data6 === "string"){
if(!pattern77.test(data6)){
return refuse(validate61, instancePath+"/server/user", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data6.length > 63 && [...data6].length > 63){
return refuse(validate61, instancePath+"/server/user", texts[88]);
}
else {
if(data6.length < 1){
return refuse(validate61, instancePath+"/server/user", texts[18]);
}
}
}
}
else {
return refuse(validate61, instancePath+"/server/user", texts[1]);
}
}
var valid1 = _errs15 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.passwordFile !== undefined){
let data7 = data3.passwordFile;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data7 === "string"){
if(!pattern35.test(data7)){
return refuse(validate61, instancePath+"/server/passwordFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data7.length > 4096 && [...data7].length > 4096){
return refuse(validate61, instancePath+"/server/passwordFile", texts[34]);
}
}
}
else {
return refuse(validate61, instancePath+"/server/passwordFile", texts[1]);
}
}
var valid1 = _errs17 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.sslMode !== undefined){
let data8 = data3.sslMode;
const _errs19 = errors;
if(typeof data8 !== "string"){
return refuse(validate61, instancePath+"/server/sslMode", texts[1]);
}
if(!(((((data8 === "disable") || (data8 === "prefer")) || (data8 === "require")) || (data8 === "verify-ca")) || (data8 === "verify-full"))){
return refuse(validate61, instancePath+"/server/sslMode", texts[35]);
}
var valid1 = _errs19 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.authority !== undefined){
let data9 = data3.authority;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(!pattern35.test(data9)){
return refuse(validate61, instancePath+"/server/authority", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data9.length > 4096 && [...data9].length > 4096){
return refuse(validate61, instancePath+"/server/authority", texts[34]);
}
}
}
else {
return refuse(validate61, instancePath+"/server/authority", texts[1]);
}
}
var valid1 = _errs21 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data3.service !== undefined){
let data10 = data3.service;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data10 === "string"){
if(!pattern77.test(data10)){
return refuse(validate61, instancePath+"/server/service", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data10.length > 63 && [...data10].length > 63){
return refuse(validate61, instancePath+"/server/service", texts[88]);
}
else {
if(data10.length < 1){
return refuse(validate61, instancePath+"/server/service", texts[18]);
}
}
}
}
else {
return refuse(validate61, instancePath+"/server/service", texts[1]);
}
}
var valid1 = _errs23 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate61, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
return refuse(validate61, instancePath, texts[15]);
}
}
validate61.errors = vErrors;
return errors === 0;
}

export const params_postgresGrant = validate62;
const schema72 = {};

function validate62(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.schema === undefined){
data.schema = "public";
}
let missing0;
if((data.user === undefined) && (missing0 = "user")){
return refuse(validate62, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((((key0 === "user") || (key0 === "privilege")) || (key0 === "on")) || (key0 === "database")) || (key0 === "schema")) || (key0 === "role")) || (key0 === "server"))){
return refuse(validate62, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.user !== undefined){
let data0 = data.user;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern77.test(data0)){
return refuse(validate62, instancePath+"/user", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data0.length > 63 && [...data0].length > 63){
return refuse(validate62, instancePath+"/user", texts[88]);
}
else {
if(data0.length < 1){
return refuse(validate62, instancePath+"/user", texts[18]);
}
}
}
}
else {
return refuse(validate62, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.privilege !== undefined){
let data1 = data.privilege;
const _errs4 = errors;
if(typeof data1 !== "string"){
return refuse(validate62, instancePath+"/privilege", texts[1]);
}
if(!(((((((((((data1 === "CONNECT") || (data1 === "CREATE")) || (data1 === "TEMPORARY")) || (data1 === "USAGE")) || (data1 === "SELECT")) || (data1 === "INSERT")) || (data1 === "UPDATE")) || (data1 === "DELETE")) || (data1 === "TRUNCATE")) || (data1 === "REFERENCES")) || (data1 === "TRIGGER"))){
return refuse(validate62, instancePath+"/privilege", texts[35]);
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.on !== undefined){
let data2 = data.on;
const _errs6 = errors;
if(typeof data2 !== "string"){
return refuse(validate62, instancePath+"/on", texts[1]);
}
if(!((((data2 === "database") || (data2 === "schema")) || (data2 === "tables")) || (data2 === "sequences"))){
return refuse(validate62, instancePath+"/on", texts[35]);
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.database !== undefined){
let data3 = data.database;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern77.test(data3)){
return refuse(validate62, instancePath+"/database", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data3.length > 63 && [...data3].length > 63){
return refuse(validate62, instancePath+"/database", texts[88]);
}
else {
if(data3.length < 1){
return refuse(validate62, instancePath+"/database", texts[18]);
}
}
}
}
else {
return refuse(validate62, instancePath+"/database", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.schema;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern77.test(data4)){
return refuse(validate62, instancePath+"/schema", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data4.length > 63 && [...data4].length > 63){
return refuse(validate62, instancePath+"/schema", texts[88]);
}
else {
if(data4.length < 1){
return refuse(validate62, instancePath+"/schema", texts[18]);
}
}
}
}
else {
return refuse(validate62, instancePath+"/schema", texts[1]);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.role !== undefined){
let data5 = data.role;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern77.test(data5)){
return refuse(validate62, instancePath+"/role", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data5.length > 63 && [...data5].length > 63){
return refuse(validate62, instancePath+"/role", texts[88]);
}
else {
if(data5.length < 1){
return refuse(validate62, instancePath+"/role", texts[18]);
}
}
}
}
else {
return refuse(validate62, instancePath+"/role", texts[1]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data6 = data.server;
const _errs14 = errors;
if(errors === _errs14){
if(isTable(data6)){
const _errs16 = errors;
for(const key1 in data6){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate62, instancePath+"/server", texts[0]);
break;
}
}
if(_errs16 === errors){
if(data6.host !== undefined){
let data7 = data6.host;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data7 === "string"){
if(data7.length > 255 && [...data7].length > 255){
return refuse(validate62, instancePath+"/server/host", texts[29]);
}
else {
if(data7.length < 1){
return refuse(validate62, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate62, instancePath+"/server/host", texts[1]);
}
}
var valid1 = _errs17 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.port !== undefined){
let data8 = data6.port;
const _errs19 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
return refuse(validate62, instancePath+"/server/port", texts[3]);
}
if(errors === _errs19){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate62, instancePath+"/server/port", texts[30]);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate62, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid1 = _errs19 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.user !== undefined){
let data9 = data6.user;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(!pattern77.test(data9)){
return refuse(validate62, instancePath+"/server/user", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data9.length > 63 && [...data9].length > 63){
return refuse(validate62, instancePath+"/server/user", texts[88]);
}
else {
if(data9.length < 1){
return refuse(validate62, instancePath+"/server/user", texts[18]);
}
}
}
}
else {
return refuse(validate62, instancePath+"/server/user", texts[1]);
}
}
var valid1 = _errs21 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.passwordFile !== undefined){
let data10 = data6.passwordFile;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data10 === "string"){
if(!pattern35.test(data10)){
return refuse(validate62, instancePath+"/server/passwordFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data10.length > 4096 && [...data10].length > 4096){
return refuse(validate62, instancePath+"/server/passwordFile", texts[34]);
}
}
}
else {
return refuse(validate62, instancePath+"/server/passwordFile", texts[1]);
}
}
var valid1 = _errs23 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.sslMode !== undefined){
let data11 = data6.sslMode;
const _errs25 = errors;
if(typeof data11 !== "string"){
return refuse(validate62, instancePath+"/server/sslMode", texts[1]);
}
if(!(((((data11 === "disable") || (data11 === "prefer")) || (data11 === "require")) || (data11 === "verify-ca")) || (data11 === "verify-full"))){
return refuse(validate62, instancePath+"/server/sslMode", texts[35]);
}
var valid1 = _errs25 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.authority !== undefined){
let data12 = data6.authority;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data12 === "string"){
if(!pattern35.test(data12)){
return refuse(validate62, instancePath+"/server/authority", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data12.length > 4096 && [...data12].length > 4096){
return refuse(validate62, instancePath+"/server/authority", texts[34]);
}
}
}
else {
return refuse(validate62, instancePath+"/server/authority", texts[1]);
}
}
var valid1 = _errs27 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.service !== undefined){
let data13 = data6.service;
const _errs29 = errors;
if(errors === _errs29){
if(typeof data13 === "string"){
if(!pattern77.test(data13)){
return refuse(validate62, instancePath+"/server/service", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data13.length > 63 && [...data13].length > 63){
return refuse(validate62, instancePath+"/server/service", texts[88]);
}
else {
if(data13.length < 1){
return refuse(validate62, instancePath+"/server/service", texts[18]);
}
}
}
}
else {
return refuse(validate62, instancePath+"/server/service", texts[1]);
}
}
var valid1 = _errs29 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate62, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate62, instancePath, texts[15]);
}
}
validate62.errors = vErrors;
return errors === 0;
}

export const params_postgresUser = validate63;
const schema73 = {};

function validate63(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.login === undefined){
data.login = true;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate63, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((((key0 === "name") || (key0 === "password")) || (key0 === "login")) || (key0 === "superuser")) || (key0 === "createDatabases")) || (key0 === "replication")) || (key0 === "server"))){
return refuse(validate63, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern77.test(data0)){
return refuse(validate63, instancePath+"/name", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data0.length > 63 && [...data0].length > 63){
return refuse(validate63, instancePath+"/name", texts[88]);
}
else {
if(data0.length < 1){
return refuse(validate63, instancePath+"/name", texts[18]);
}
}
}
}
else {
return refuse(validate63, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.password !== undefined){
let data1 = data.password;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 1024 && [...data1].length > 1024){
return refuse(validate63, instancePath+"/password", texts[38]);
}
else {
if(data1.length < 1){
return refuse(validate63, instancePath+"/password", texts[18]);
}
}
}
else {
return refuse(validate63, instancePath+"/password", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs6 = errors;
if(typeof data.login !== "boolean"){
return refuse(validate63, instancePath+"/login", texts[22]);
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.superuser !== undefined){
const _errs8 = errors;
if(typeof data.superuser !== "boolean"){
return refuse(validate63, instancePath+"/superuser", texts[22]);
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createDatabases !== undefined){
const _errs10 = errors;
if(typeof data.createDatabases !== "boolean"){
return refuse(validate63, instancePath+"/createDatabases", texts[22]);
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.replication !== undefined){
const _errs12 = errors;
if(typeof data.replication !== "boolean"){
return refuse(validate63, instancePath+"/replication", texts[22]);
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.server !== undefined){
let data6 = data.server;
const _errs14 = errors;
if(errors === _errs14){
if(isTable(data6)){
const _errs16 = errors;
for(const key1 in data6){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate63, instancePath+"/server", texts[0]);
break;
}
}
if(_errs16 === errors){
if(data6.host !== undefined){
let data7 = data6.host;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data7 === "string"){
if(data7.length > 255 && [...data7].length > 255){
return refuse(validate63, instancePath+"/server/host", texts[29]);
}
else {
if(data7.length < 1){
return refuse(validate63, instancePath+"/server/host", texts[18]);
}
}
}
else {
return refuse(validate63, instancePath+"/server/host", texts[1]);
}
}
var valid1 = _errs17 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.port !== undefined){
let data8 = data6.port;
const _errs19 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
return refuse(validate63, instancePath+"/server/port", texts[3]);
}
if(errors === _errs19){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate63, instancePath+"/server/port", texts[30]);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate63, instancePath+"/server/port", texts[5]);
}
}
}
}
var valid1 = _errs19 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.user !== undefined){
let data9 = data6.user;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(!pattern77.test(data9)){
return refuse(validate63, instancePath+"/server/user", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data9.length > 63 && [...data9].length > 63){
return refuse(validate63, instancePath+"/server/user", texts[88]);
}
else {
if(data9.length < 1){
return refuse(validate63, instancePath+"/server/user", texts[18]);
}
}
}
}
else {
return refuse(validate63, instancePath+"/server/user", texts[1]);
}
}
var valid1 = _errs21 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.passwordFile !== undefined){
let data10 = data6.passwordFile;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data10 === "string"){
if(!pattern35.test(data10)){
return refuse(validate63, instancePath+"/server/passwordFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data10.length > 4096 && [...data10].length > 4096){
return refuse(validate63, instancePath+"/server/passwordFile", texts[34]);
}
}
}
else {
return refuse(validate63, instancePath+"/server/passwordFile", texts[1]);
}
}
var valid1 = _errs23 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.sslMode !== undefined){
let data11 = data6.sslMode;
const _errs25 = errors;
if(typeof data11 !== "string"){
return refuse(validate63, instancePath+"/server/sslMode", texts[1]);
}
if(!(((((data11 === "disable") || (data11 === "prefer")) || (data11 === "require")) || (data11 === "verify-ca")) || (data11 === "verify-full"))){
return refuse(validate63, instancePath+"/server/sslMode", texts[35]);
}
var valid1 = _errs25 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.authority !== undefined){
let data12 = data6.authority;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data12 === "string"){
if(!pattern35.test(data12)){
return refuse(validate63, instancePath+"/server/authority", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data12.length > 4096 && [...data12].length > 4096){
return refuse(validate63, instancePath+"/server/authority", texts[34]);
}
}
}
else {
return refuse(validate63, instancePath+"/server/authority", texts[1]);
}
}
var valid1 = _errs27 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data6.service !== undefined){
let data13 = data6.service;
const _errs29 = errors;
if(errors === _errs29){
if(typeof data13 === "string"){
if(!pattern77.test(data13)){
return refuse(validate63, instancePath+"/server/service", "must match pattern \""+"^[^\\n\\r\\0]*$"+"\"");
}
else {
if(data13.length > 63 && [...data13].length > 63){
return refuse(validate63, instancePath+"/server/service", texts[88]);
}
else {
if(data13.length < 1){
return refuse(validate63, instancePath+"/server/service", texts[18]);
}
}
}
}
else {
return refuse(validate63, instancePath+"/server/service", texts[1]);
}
}
var valid1 = _errs29 === errors;
}
else {
var valid1 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate63, instancePath+"/server", texts[15]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate63, instancePath, texts[15]);
}
}
validate63.errors = vErrors;
return errors === 0;
}

export const params_pythonEnv = validate64;
const schema74 = {};

function validate64(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.packages === undefined){
data.packages = [];
}
if(data.python === undefined){
data.python = "/usr/bin/python3";
}
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate64, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((key0 === "path") || (key0 === "packages")) || (key0 === "requirements")) || (key0 === "python")) || (key0 === "user")) || (key0 === "environment"))){
return refuse(validate64, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
return refuse(validate64, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate64, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate64, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.packages;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 200){
return refuse(validate64, instancePath+"/packages", texts[19]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern132.test(data2)){
return refuse(validate64, instancePath+"/packages/" + i0, "must match pattern \""+"^[^-\\s][^\\n\\r\\0]*$"+"\"");
}
else {
if(data2.length > 1024 && [...data2].length > 1024){
return refuse(validate64, instancePath+"/packages/" + i0, texts[38]);
}
}
}
else {
return refuse(validate64, instancePath+"/packages/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate64, instancePath+"/packages", texts[11]);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.requirements !== undefined){
let data3 = data.requirements;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern35.test(data3)){
return refuse(validate64, instancePath+"/requirements", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data3.length > 4096 && [...data3].length > 4096){
return refuse(validate64, instancePath+"/requirements", texts[34]);
}
}
}
else {
return refuse(validate64, instancePath+"/requirements", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.python;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern35.test(data4)){
return refuse(validate64, instancePath+"/python", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data4.length > 4096 && [...data4].length > 4096){
return refuse(validate64, instancePath+"/python", texts[34]);
}
}
}
else {
return refuse(validate64, instancePath+"/python", texts[1]);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.user !== undefined){
let data5 = data.user;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern52.test(data5)){
return refuse(validate64, instancePath+"/user", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate64, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.environment !== undefined){
let data6 = data.environment;
const _errs14 = errors;
if(errors === _errs14){
if(isTable(data6)){
for(const key1 in data6){
const _errs16 = errors;
if(errors === _errs16){
if(typeof key1 === "string"){
if(!pattern69.test(key1)){
vErrors = noted(vErrors, instancePath+"/environment", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_]*$"+"\"");
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+"/environment", texts[1]);
errors++;
}
}
var valid2 = _errs16 === errors;
if(!valid2){
vErrors = noted(vErrors, instancePath+"/environment", texts[50]);
errors++;
validate64.errors = vErrors;
return false;
break;
}
}
if(valid2){
for(const key2 in data6){
let data7 = data6[key2];
const _errs19 = errors;
if(errors === _errs19){
if(typeof data7 === "string"){
if(data7.length > 65536 && [...data7].length > 65536){
return refuse(validate64, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[21]);
}
}
else {
return refuse(validate64, instancePath+"/environment/" + key2.replace(/[~/]/g, escaped), texts[1]);
}
}
var valid3 = _errs19 === errors;
if(!valid3){
break;
}
}
}
}
else {
return refuse(validate64, instancePath+"/environment", texts[15]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
return refuse(validate64, instancePath, texts[15]);
}
}
validate64.errors = vErrors;
return errors === 0;
}

export const params_reboot = validate65;
const schema75 = {};
const pattern217 = new RegExp("^[A-Za-z0-9][\\w .:+-]*$", "u");

function validate65(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.when === undefined){
data.when = "required";
}
if(data.quietWithinMs === undefined){
data.quietWithinMs = 600000;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate65, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((((key0 === "name") || (key0 === "when")) || (key0 === "path")) || (key0 === "command")) || (key0 === "quietWithinMs"))){
return refuse(validate65, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern217.test(data0)){
return refuse(validate65, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9][\\w .:+-]*$"+"\"");
}
else {
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate65, instancePath+"/name", texts[20]);
}
}
}
else {
return refuse(validate65, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.when;
const _errs4 = errors;
if(typeof data1 !== "string"){
return refuse(validate65, instancePath+"/when", texts[1]);
}
if(!((data1 === "required") || (data1 === "once"))){
return refuse(validate65, instancePath+"/when", texts[35]);
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.path !== undefined){
let data2 = data.path;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern35.test(data2)){
return refuse(validate65, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data2.length > 4096 && [...data2].length > 4096){
return refuse(validate65, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate65, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
let data3 = data.command;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 256){
return refuse(validate65, instancePath+"/command", texts[39]);
}
else {
if(data3.length < 1){
return refuse(validate65, instancePath+"/command", texts[28]);
}
else {
var valid1 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(data4.length > 65536 && [...data4].length > 65536){
return refuse(validate65, instancePath+"/command/" + i0, texts[21]);
}
}
else {
return refuse(validate65, instancePath+"/command/" + i0, texts[1]);
}
}
var valid1 = _errs10 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate65, instancePath+"/command", texts[11]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data5 = data.quietWithinMs;
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
return refuse(validate65, instancePath+"/quietWithinMs", texts[3]);
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 86400000 || isNaN(data5)){
return refuse(validate65, instancePath+"/quietWithinMs", texts[44]);
}
else {
if(data5 < 0 || isNaN(data5)){
return refuse(validate65, instancePath+"/quietWithinMs", texts[6]);
}
}
}
}
var valid0 = _errs12 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate65, instancePath, texts[15]);
}
}
validate65.errors = vErrors;
return errors === 0;
}

export const params_selinuxBoolean = validate66;
const schema76 = {};
const pattern219 = new RegExp("^[A-Za-z]\\w{0,127}$", "u");

function validate66(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.on === undefined){
data.on = true;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate66, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "name") || (key0 === "on"))){
return refuse(validate66, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern219.test(data0)){
return refuse(validate66, instancePath+"/name", "must match pattern \""+"^[A-Za-z]\\w{0,127}$"+"\"");
}
}
else {
return refuse(validate66, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs4 = errors;
if(typeof data.on !== "boolean"){
return refuse(validate66, instancePath+"/on", texts[22]);
}
var valid0 = _errs4 === errors;
}
}
}
}
else {
return refuse(validate66, instancePath, texts[15]);
}
}
validate66.errors = vErrors;
return errors === 0;
}

export const params_selinuxFileContext = validate67;
const schema77 = {};
const pattern220 = new RegExp("^(\\/(?!\\.\\.?(\\/|$))[\\w.+@-]+)+$", "u");

function validate67(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.path === undefined) && (missing0 = "path")) || ((data.type === undefined) && (missing0 = "type"))){
return refuse(validate67, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "path") || (key0 === "type"))){
return refuse(validate67, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern220.test(data0)){
return refuse(validate67, instancePath+"/path", "must match pattern \""+"^(\\/(?!\\.\\.?(\\/|$))[\\w.+@-]+)+$"+"\"");
}
else {
if(data0.length > 1024 && [...data0].length > 1024){
return refuse(validate67, instancePath+"/path", texts[38]);
}
}
}
else {
return refuse(validate67, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data1 = data.type;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern219.test(data1)){
return refuse(validate67, instancePath+"/type", "must match pattern \""+"^[A-Za-z]\\w{0,127}$"+"\"");
}
}
else {
return refuse(validate67, instancePath+"/type", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate67, instancePath, texts[15]);
}
}
validate67.errors = vErrors;
return errors === 0;
}

export const params_selinuxPort = validate68;
const schema78 = {};
const pattern222 = new RegExp("^[1-9]\\d{0,4}(-[1-9]\\d{0,4})?\\/(tcp|udp)$", "u");

function validate68(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.port === undefined) && (missing0 = "port")) || ((data.type === undefined) && (missing0 = "type"))){
return refuse(validate68, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "port") || (key0 === "type"))){
return refuse(validate68, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.port !== undefined){
let data0 = data.port;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern222.test(data0)){
return refuse(validate68, instancePath+"/port", "must match pattern \""+"^[1-9]\\d{0,4}(-[1-9]\\d{0,4})?\\/(tcp|udp)$"+"\"");
}
}
else {
return refuse(validate68, instancePath+"/port", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data1 = data.type;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern219.test(data1)){
return refuse(validate68, instancePath+"/type", "must match pattern \""+"^[A-Za-z]\\w{0,127}$"+"\"");
}
}
else {
return refuse(validate68, instancePath+"/type", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate68, instancePath, texts[15]);
}
}
validate68.errors = vErrors;
return errors === 0;
}

export const params_service = validate69;
const schema79 = {};

function validate69(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate69, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((((key0 === "name") || (key0 === "enabled")) || (key0 === "running")) || (key0 === "masked")) || (key0 === "restartOn")) || (key0 === "reloadOn")) || (key0 === "reloadCommand")) || (key0 === "restart"))){
return refuse(validate69, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern90.test(data0)){
return refuse(validate69, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9:_.\\\\@-]+$"+"\"");
}
else {
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate69, instancePath+"/name", texts[20]);
}
}
}
else {
return refuse(validate69, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.enabled !== undefined){
const _errs4 = errors;
if(typeof data.enabled !== "boolean"){
return refuse(validate69, instancePath+"/enabled", texts[22]);
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.running !== undefined){
const _errs6 = errors;
if(typeof data.running !== "boolean"){
return refuse(validate69, instancePath+"/running", texts[22]);
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.masked !== undefined){
const _errs8 = errors;
if(typeof data.masked !== "boolean"){
return refuse(validate69, instancePath+"/masked", texts[22]);
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.restartOn !== undefined){
let data4 = data.restartOn;
const _errs10 = errors;
if(errors === _errs10){
if(Array.isArray(data4)){
var valid1 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(!pattern65.test(data5)){
return refuse(validate69, instancePath+"/restartOn/" + i0, "must match pattern \""+"^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$"+"\"");
}
else {
if(data5.length > 4200 && [...data5].length > 4200){
return refuse(validate69, instancePath+"/restartOn/" + i0, texts[52]);
}
}
}
else {
return refuse(validate69, instancePath+"/restartOn/" + i0, texts[1]);
}
}
var valid1 = _errs12 === errors;
if(!valid1){
break;
}
}
}
else {
return refuse(validate69, instancePath+"/restartOn", texts[11]);
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reloadOn !== undefined){
let data6 = data.reloadOn;
const _errs14 = errors;
if(errors === _errs14){
if(Array.isArray(data6)){
var valid2 = true;
const len1 = data6.length;
for(let i1=0; i1<len1; i1++){
let data7 = data6[i1];
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(!pattern65.test(data7)){
return refuse(validate69, instancePath+"/reloadOn/" + i1, "must match pattern \""+"^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$"+"\"");
}
else {
if(data7.length > 4200 && [...data7].length > 4200){
return refuse(validate69, instancePath+"/reloadOn/" + i1, texts[52]);
}
}
}
else {
return refuse(validate69, instancePath+"/reloadOn/" + i1, texts[1]);
}
}
var valid2 = _errs16 === errors;
if(!valid2){
break;
}
}
}
else {
return refuse(validate69, instancePath+"/reloadOn", texts[11]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reloadCommand !== undefined){
let data8 = data.reloadCommand;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data8)){
if(data8.length > 64){
return refuse(validate69, instancePath+"/reloadCommand", texts[27]);
}
else {
if(data8.length < 1){
return refuse(validate69, instancePath+"/reloadCommand", texts[28]);
}
else {
var valid3 = true;
const len2 = data8.length;
for(let i2=0; i2<len2; i2++){
let data9 = data8[i2];
const _errs20 = errors;
if(errors === _errs20){
if(typeof data9 === "string"){
if(data9.length > 4096 && [...data9].length > 4096){
return refuse(validate69, instancePath+"/reloadCommand/" + i2, texts[34]);
}
else {
if(data9.length < 1){
return refuse(validate69, instancePath+"/reloadCommand/" + i2, texts[18]);
}
}
}
else {
return refuse(validate69, instancePath+"/reloadCommand/" + i2, texts[1]);
}
}
var valid3 = _errs20 === errors;
if(!valid3){
break;
}
}
}
}
}
else {
return refuse(validate69, instancePath+"/reloadCommand", texts[11]);
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.restart !== undefined){
let data10 = data.restart;
const _errs22 = errors;
if(typeof data10 !== "string"){
return refuse(validate69, instancePath+"/restart", texts[1]);
}
if(!((data10 === "now") || (data10 === "later"))){
return refuse(validate69, instancePath+"/restart", texts[35]);
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate69, instancePath, texts[15]);
}
}
validate69.errors = vErrors;
return errors === 0;
}

export const params_sudoers = validate70;
const schema80 = {};

function validate70(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.content === undefined) && (missing0 = "content"))){
return refuse(validate70, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "name") || (key0 === "content"))){
return refuse(validate70, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern91.test(data0)){
return refuse(validate70, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9_-]+$"+"\"");
}
else {
if(data0.length > 100 && [...data0].length > 100){
return refuse(validate70, instancePath+"/name", texts[54]);
}
}
}
else {
return refuse(validate70, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data1 = data.content;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 1000000 && [...data1].length > 1000000){
return refuse(validate70, instancePath+"/content", texts[77]);
}
}
else {
return refuse(validate70, instancePath+"/content", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate70, instancePath, texts[15]);
}
}
validate70.errors = vErrors;
return errors === 0;
}

export const params_swap = validate71;
const schema81 = {};

function validate71(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.on === undefined){
data.on = true;
}
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate71, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((key0 === "path") || (key0 === "on")) || (key0 === "sizeMiB")) || (key0 === "priority"))){
return refuse(validate71, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
const _errs3 = errors;
let valid1 = false;
const _errs4 = errors;
if(typeof data0 !== "string"){
vErrors = noted(vErrors, instancePath+"/path", texts[1]);
errors++;
}
if("all" !== data0){
vErrors = noted(vErrors, instancePath+"/path", texts[2]);
errors++;
}
var _valid0 = _errs4 === errors;
valid1 = valid1 || _valid0;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data0 === "string"){
if(!pattern35.test(data0)){
vErrors = noted(vErrors, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
errors++;
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
vErrors = noted(vErrors, instancePath+"/path", texts[34]);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+"/path", texts[1]);
errors++;
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+"/path", texts[8]);
errors++;
validate71.errors = vErrors;
return false;
}
else {
errors = _errs3;
if(vErrors !== null){
if(_errs3){
vErrors.length = _errs3;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs8 = errors;
if(typeof data.on !== "boolean"){
return refuse(validate71, instancePath+"/on", texts[22]);
}
var valid0 = _errs8 === errors;
if(valid0){
if(data.sizeMiB !== undefined){
let data2 = data.sizeMiB;
const _errs10 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
return refuse(validate71, instancePath+"/sizeMiB", texts[3]);
}
if(errors === _errs10){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 1048576 || isNaN(data2)){
return refuse(validate71, instancePath+"/sizeMiB", texts[89]);
}
else {
if(data2 < 1 || isNaN(data2)){
return refuse(validate71, instancePath+"/sizeMiB", texts[5]);
}
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.priority !== undefined){
let data3 = data.priority;
const _errs12 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
return refuse(validate71, instancePath+"/priority", texts[3]);
}
if(errors === _errs12){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 32767 || isNaN(data3)){
return refuse(validate71, instancePath+"/priority", texts[90]);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate71, instancePath+"/priority", texts[6]);
}
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
return refuse(validate71, instancePath, texts[15]);
}
}
validate71.errors = vErrors;
return errors === 0;
}

export const params_sysctl = validate72;
const schema82 = {};
const pattern229 = new RegExp("^[A-Za-z0-9_-]+([./][A-Za-z0-9_:.-]+)+$", "u");
const pattern230 = new RegExp("^[^\\n\\r]*\\S[^\\n\\r]*$", "u");

function validate72(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.value === undefined) && (missing0 = "value"))){
return refuse(validate72, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "name") || (key0 === "value"))){
return refuse(validate72, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern229.test(data0)){
return refuse(validate72, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9_-]+([./][A-Za-z0-9_:.-]+)+$"+"\"");
}
else {
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate72, instancePath+"/name", texts[20]);
}
}
}
else {
return refuse(validate72, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.value !== undefined){
let data1 = data.value;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern230.test(data1)){
return refuse(validate72, instancePath+"/value", "must match pattern \""+"^[^\\n\\r]*\\S[^\\n\\r]*$"+"\"");
}
else {
if(data1.length > 4096 && [...data1].length > 4096){
return refuse(validate72, instancePath+"/value", texts[34]);
}
else {
if(data1.length < 1){
return refuse(validate72, instancePath+"/value", texts[18]);
}
}
}
}
else {
return refuse(validate72, instancePath+"/value", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate72, instancePath, texts[15]);
}
}
validate72.errors = vErrors;
return errors === 0;
}

export const params_timer = validate73;
const schema83 = {"properties":{"name":0,"argv":0,"calendar":0,"spreadMs":0,"catchUp":0,"user":0,"directory":0,"environmentFile":0,"timeoutMs":0,"mutex":0,"mutexWaitMs":0}};
const pattern231 = new RegExp("^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$", "u");
const pattern232 = new RegExp("^[^\\n\\r%]+$", "u");

function validate73(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.spreadMs === undefined){
data.spreadMs = 0;
}
if(data.catchUp === undefined){
data.catchUp = false;
}
if(data.timeoutMs === undefined){
data.timeoutMs = 86400000;
}
if(data.mutexWaitMs === undefined){
data.mutexWaitMs = 3600000;
}
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.argv === undefined) && (missing0 = "argv"))) || ((data.calendar === undefined) && (missing0 = "calendar"))){
return refuse(validate73, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema83.properties, key0))){
return refuse(validate73, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern231.test(data0)){
return refuse(validate73, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$"+"\"");
}
}
else {
return refuse(validate73, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.argv !== undefined){
let data1 = data.argv;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 256){
return refuse(validate73, instancePath+"/argv", texts[39]);
}
else {
if(data1.length < 1){
return refuse(validate73, instancePath+"/argv", texts[28]);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 65536 && [...data2].length > 65536){
return refuse(validate73, instancePath+"/argv/" + i0, texts[21]);
}
}
else {
return refuse(validate73, instancePath+"/argv/" + i0, texts[1]);
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate73, instancePath+"/argv", texts[11]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.calendar !== undefined){
let data3 = data.calendar;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern232.test(data3)){
return refuse(validate73, instancePath+"/calendar", "must match pattern \""+"^[^\\n\\r%]+$"+"\"");
}
else {
if(data3.length > 200 && [...data3].length > 200){
return refuse(validate73, instancePath+"/calendar", texts[20]);
}
else {
if(data3.length < 1){
return refuse(validate73, instancePath+"/calendar", texts[18]);
}
}
}
}
else {
return refuse(validate73, instancePath+"/calendar", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.spreadMs;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
return refuse(validate73, instancePath+"/spreadMs", texts[3]);
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 2678400000 || isNaN(data4)){
return refuse(validate73, instancePath+"/spreadMs", texts[91]);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate73, instancePath+"/spreadMs", texts[6]);
}
}
}
}
var valid0 = _errs10 === errors;
if(valid0){
const _errs12 = errors;
if(typeof data.catchUp !== "boolean"){
return refuse(validate73, instancePath+"/catchUp", texts[22]);
}
var valid0 = _errs12 === errors;
if(valid0){
if(data.user !== undefined){
let data6 = data.user;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(!pattern52.test(data6)){
return refuse(validate73, instancePath+"/user", "must match pattern \""+"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$"+"\"");
}
}
else {
return refuse(validate73, instancePath+"/user", texts[1]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.directory !== undefined){
let data7 = data.directory;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(!pattern35.test(data7)){
return refuse(validate73, instancePath+"/directory", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data7.length > 4096 && [...data7].length > 4096){
return refuse(validate73, instancePath+"/directory", texts[34]);
}
}
}
else {
return refuse(validate73, instancePath+"/directory", texts[1]);
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.environmentFile !== undefined){
let data8 = data.environmentFile;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data8 === "string"){
if(!pattern35.test(data8)){
return refuse(validate73, instancePath+"/environmentFile", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data8.length > 4096 && [...data8].length > 4096){
return refuse(validate73, instancePath+"/environmentFile", texts[34]);
}
}
}
else {
return refuse(validate73, instancePath+"/environmentFile", texts[1]);
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data9 = data.timeoutMs;
const _errs20 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
return refuse(validate73, instancePath+"/timeoutMs", texts[3]);
}
if(errors === _errs20){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 2678400000 || isNaN(data9)){
return refuse(validate73, instancePath+"/timeoutMs", texts[91]);
}
else {
if(data9 < 1000 || isNaN(data9)){
return refuse(validate73, instancePath+"/timeoutMs", texts[13]);
}
}
}
}
var valid0 = _errs20 === errors;
if(valid0){
if(data.mutex !== undefined){
let data10 = data.mutex;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data10 === "string"){
if(!pattern231.test(data10)){
return refuse(validate73, instancePath+"/mutex", "must match pattern \""+"^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$"+"\"");
}
}
else {
return refuse(validate73, instancePath+"/mutex", texts[1]);
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data11 = data.mutexWaitMs;
const _errs24 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
return refuse(validate73, instancePath+"/mutexWaitMs", texts[3]);
}
if(errors === _errs24){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 2678400000 || isNaN(data11)){
return refuse(validate73, instancePath+"/mutexWaitMs", texts[91]);
}
else {
if(data11 < 0 || isNaN(data11)){
return refuse(validate73, instancePath+"/mutexWaitMs", texts[6]);
}
}
}
}
var valid0 = _errs24 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate73, instancePath, texts[15]);
}
}
validate73.errors = vErrors;
return errors === 0;
}

export const params_timezone = validate74;
const schema84 = {};
const pattern237 = new RegExp("^[A-Za-z0-9_+-]+(\\/[A-Za-z0-9_+-]+)*$", "u");

function validate74(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.zone === undefined) && (missing0 = "zone")){
return refuse(validate74, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(key0 === "zone")){
return refuse(validate74, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.zone !== undefined){
let data0 = data.zone;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern237.test(data0)){
return refuse(validate74, instancePath+"/zone", "must match pattern \""+"^[A-Za-z0-9_+-]+(\\/[A-Za-z0-9_+-]+)*$"+"\"");
}
else {
if(data0.length > 100 && [...data0].length > 100){
return refuse(validate74, instancePath+"/zone", texts[54]);
}
}
}
else {
return refuse(validate74, instancePath+"/zone", texts[1]);
}
}
}
}
}
}
else {
return refuse(validate74, instancePath, texts[15]);
}
}
validate74.errors = vErrors;
return errors === 0;
}

export const params_unit = validate75;
const schema85 = {};
const pattern238 = new RegExp("^[A-Za-z0-9:_.\\\\@-]+\\.(service|socket|mount|automount|swap|target|path|timer|slice)$", "u");
const pattern239 = new RegExp("^[A-Za-z0-9_.-]+$", "u");

function validate75(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.content === undefined) && (missing0 = "content"))){
return refuse(validate75, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "dropIn")) || (key0 === "content"))){
return refuse(validate75, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern238.test(data0)){
return refuse(validate75, instancePath+"/name", "must match pattern \""+"^[A-Za-z0-9:_.\\\\@-]+\\.(service|socket|mount|automount|swap|target|path|timer|slice)$"+"\"");
}
else {
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate75, instancePath+"/name", texts[20]);
}
}
}
else {
return refuse(validate75, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.dropIn !== undefined){
let data1 = data.dropIn;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern239.test(data1)){
return refuse(validate75, instancePath+"/dropIn", "must match pattern \""+"^[A-Za-z0-9_.-]+$"+"\"");
}
else {
if(data1.length > 200 && [...data1].length > 200){
return refuse(validate75, instancePath+"/dropIn", texts[20]);
}
}
}
else {
return refuse(validate75, instancePath+"/dropIn", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data2 = data.content;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 1000000 && [...data2].length > 1000000){
return refuse(validate75, instancePath+"/content", texts[77]);
}
}
else {
return refuse(validate75, instancePath+"/content", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
return refuse(validate75, instancePath, texts[15]);
}
}
validate75.errors = vErrors;
return errors === 0;
}

export const params_unmanaged = validate76;
const schema86 = {};
const pattern240 = new RegExp("^(package|repository|file|unit|cron|sudo|sysctl|program|user|group|key|listener|container|mount|drift) .+$", "u");

function validate76(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.finding === undefined) && (missing0 = "finding")) || ((data.reason === undefined) && (missing0 = "reason"))){
return refuse(validate76, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((key0 === "finding") || (key0 === "reason"))){
return refuse(validate76, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.finding !== undefined){
let data0 = data.finding;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern240.test(data0)){
return refuse(validate76, instancePath+"/finding", "must match pattern \""+"^(package|repository|file|unit|cron|sudo|sysctl|program|user|group|key|listener|container|mount|drift) .+$"+"\"");
}
else {
if(data0.length > 4096 && [...data0].length > 4096){
return refuse(validate76, instancePath+"/finding", texts[34]);
}
}
}
else {
return refuse(validate76, instancePath+"/finding", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data1 = data.reason;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 1000 && [...data1].length > 1000){
return refuse(validate76, instancePath+"/reason", texts[71]);
}
else {
if(data1.length < 1){
return refuse(validate76, instancePath+"/reason", texts[18]);
}
}
}
else {
return refuse(validate76, instancePath+"/reason", texts[1]);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
return refuse(validate76, instancePath, texts[15]);
}
}
validate76.errors = vErrors;
return errors === 0;
}

export const params_user = validate77;
const schema87 = {"properties":{"name":0,"uid":0,"group":0,"groups":0,"append":0,"password":0,"locked":0,"comment":0,"home":0,"shell":0,"system":0,"createHome":0}};
const pattern244 = new RegExp("^[^:\\n\\r]*$", "u");

function validate77(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.system === undefined){
data.system = false;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate77, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema87.properties, key0))){
return refuse(validate77, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern136.test(data0)){
return refuse(validate77, instancePath+"/name", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_.-]*\\$?$"+"\"");
}
else {
if(data0.length > 32 && [...data0].length > 32){
return refuse(validate77, instancePath+"/name", texts[80]);
}
}
}
else {
return refuse(validate77, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.uid !== undefined){
let data1 = data.uid;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
return refuse(validate77, instancePath+"/uid", texts[3]);
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 4294967294 || isNaN(data1)){
return refuse(validate77, instancePath+"/uid", texts[81]);
}
else {
if(data1 < 0 || isNaN(data1)){
return refuse(validate77, instancePath+"/uid", texts[6]);
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.group !== undefined){
let data2 = data.group;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern136.test(data2)){
return refuse(validate77, instancePath+"/group", "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_.-]*\\$?$"+"\"");
}
else {
if(data2.length > 32 && [...data2].length > 32){
return refuse(validate77, instancePath+"/group", texts[80]);
}
}
}
else {
return refuse(validate77, instancePath+"/group", texts[1]);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.groups !== undefined){
let data3 = data.groups;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 100){
return refuse(validate77, instancePath+"/groups", texts[61]);
}
else {
var valid1 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(!pattern136.test(data4)){
return refuse(validate77, instancePath+"/groups/" + i0, "must match pattern \""+"^[A-Za-z_][A-Za-z0-9_.-]*\\$?$"+"\"");
}
else {
if(data4.length > 32 && [...data4].length > 32){
return refuse(validate77, instancePath+"/groups/" + i0, texts[80]);
}
}
}
else {
return refuse(validate77, instancePath+"/groups/" + i0, texts[1]);
}
}
var valid1 = _errs10 === errors;
if(!valid1){
break;
}
}
}
}
else {
return refuse(validate77, instancePath+"/groups", texts[11]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.append !== undefined){
const _errs12 = errors;
if(typeof data.append !== "boolean"){
return refuse(validate77, instancePath+"/append", texts[22]);
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.password !== undefined){
let data6 = data.password;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(data6.length > 2000 && [...data6].length > 2000){
return refuse(validate77, instancePath+"/password", texts[92]);
}
}
else {
return refuse(validate77, instancePath+"/password", texts[1]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.locked !== undefined){
const _errs16 = errors;
if(typeof data.locked !== "boolean"){
return refuse(validate77, instancePath+"/locked", texts[22]);
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.comment !== undefined){
let data8 = data.comment;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data8 === "string"){
if(!pattern244.test(data8)){
return refuse(validate77, instancePath+"/comment", "must match pattern \""+"^[^:\\n\\r]*$"+"\"");
}
else {
if(data8.length > 200 && [...data8].length > 200){
return refuse(validate77, instancePath+"/comment", texts[20]);
}
else {
if(data8.length < 1){
return refuse(validate77, instancePath+"/comment", texts[18]);
}
}
}
}
else {
return refuse(validate77, instancePath+"/comment", texts[1]);
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.home !== undefined){
let data9 = data.home;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data9 === "string"){
if(!pattern35.test(data9)){
return refuse(validate77, instancePath+"/home", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data9.length > 4096 && [...data9].length > 4096){
return refuse(validate77, instancePath+"/home", texts[34]);
}
}
}
else {
return refuse(validate77, instancePath+"/home", texts[1]);
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.shell !== undefined){
let data10 = data.shell;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data10 === "string"){
if(!pattern35.test(data10)){
return refuse(validate77, instancePath+"/shell", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data10.length > 4096 && [...data10].length > 4096){
return refuse(validate77, instancePath+"/shell", texts[34]);
}
}
}
else {
return refuse(validate77, instancePath+"/shell", texts[1]);
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs24 = errors;
if(typeof data.system !== "boolean"){
return refuse(validate77, instancePath+"/system", texts[22]);
}
var valid0 = _errs24 === errors;
if(valid0){
if(data.createHome !== undefined){
const _errs26 = errors;
if(typeof data.createHome !== "boolean"){
return refuse(validate77, instancePath+"/createHome", texts[22]);
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate77, instancePath, texts[15]);
}
}
validate77.errors = vErrors;
return errors === 0;
}

export const params_wait = validate78;
const schema88 = {"properties":{"name":0,"port":0,"host":0,"url":0,"status":0,"command":0,"path":0,"timeoutMs":0,"everyMs":0}};
const pattern247 = new RegExp("^[A-Za-z0-9:_.-]{1,253}$", "u");
const pattern248 = new RegExp("^https?:\\/\\/[^\\s]+$", "u");

function validate78(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.host === undefined){
data.host = "127.0.0.1";
}
if(data.status === undefined){
data.status = [200];
}
if(data.timeoutMs === undefined){
data.timeoutMs = 60000;
}
if(data.everyMs === undefined){
data.everyMs = 1000;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate78, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema88.properties, key0))){
return refuse(validate78, instancePath, texts[0]);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && [...data0].length > 200){
return refuse(validate78, instancePath+"/name", texts[20]);
}
else {
if(data0.length < 1){
return refuse(validate78, instancePath+"/name", texts[18]);
}
}
}
else {
return refuse(validate78, instancePath+"/name", texts[1]);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.port !== undefined){
let data1 = data.port;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
return refuse(validate78, instancePath+"/port", texts[3]);
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 65535 || isNaN(data1)){
return refuse(validate78, instancePath+"/port", texts[30]);
}
else {
if(data1 < 1 || isNaN(data1)){
return refuse(validate78, instancePath+"/port", texts[5]);
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.host;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern247.test(data2)){
return refuse(validate78, instancePath+"/host", "must match pattern \""+"^[A-Za-z0-9:_.-]{1,253}$"+"\"");
}
}
else {
return refuse(validate78, instancePath+"/host", texts[1]);
}
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.url !== undefined){
let data3 = data.url;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(!pattern248.test(data3)){
return refuse(validate78, instancePath+"/url", "must match pattern \""+"^https?:\\/\\/[^\\s]+$"+"\"");
}
else {
if(data3.length > 2048 && [...data3].length > 2048){
return refuse(validate78, instancePath+"/url", texts[33]);
}
}
}
else {
return refuse(validate78, instancePath+"/url", texts[1]);
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.status;
const _errs10 = errors;
if(errors === _errs10){
if(Array.isArray(data4)){
if(data4.length > 20){
return refuse(validate78, instancePath+"/status", texts[55]);
}
else {
if(data4.length < 1){
return refuse(validate78, instancePath+"/status", texts[28]);
}
else {
var valid1 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
return refuse(validate78, instancePath+"/status/" + i0, texts[3]);
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 599 || isNaN(data5)){
return refuse(validate78, instancePath+"/status/" + i0, texts[93]);
}
else {
if(data5 < 100 || isNaN(data5)){
return refuse(validate78, instancePath+"/status/" + i0, texts[32]);
}
}
}
}
var valid1 = _errs12 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
return refuse(validate78, instancePath+"/status", texts[11]);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.command !== undefined){
let data6 = data.command;
const _errs14 = errors;
if(errors === _errs14){
if(Array.isArray(data6)){
if(data6.length > 256){
return refuse(validate78, instancePath+"/command", texts[39]);
}
else {
if(data6.length < 1){
return refuse(validate78, instancePath+"/command", texts[28]);
}
else {
var valid2 = true;
const len1 = data6.length;
for(let i1=0; i1<len1; i1++){
let data7 = data6[i1];
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(data7.length > 65536 && [...data7].length > 65536){
return refuse(validate78, instancePath+"/command/" + i1, texts[21]);
}
}
else {
return refuse(validate78, instancePath+"/command/" + i1, texts[1]);
}
}
var valid2 = _errs16 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
return refuse(validate78, instancePath+"/command", texts[11]);
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data8 = data.path;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data8 === "string"){
if(!pattern35.test(data8)){
return refuse(validate78, instancePath+"/path", "must match pattern \""+"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$"+"\"");
}
else {
if(data8.length > 4096 && [...data8].length > 4096){
return refuse(validate78, instancePath+"/path", texts[34]);
}
}
}
else {
return refuse(validate78, instancePath+"/path", texts[1]);
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data9 = data.timeoutMs;
const _errs20 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
return refuse(validate78, instancePath+"/timeoutMs", texts[3]);
}
if(errors === _errs20){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 86400000 || isNaN(data9)){
return refuse(validate78, instancePath+"/timeoutMs", texts[44]);
}
else {
if(data9 < 1000 || isNaN(data9)){
return refuse(validate78, instancePath+"/timeoutMs", texts[13]);
}
}
}
}
var valid0 = _errs20 === errors;
if(valid0){
let data10 = data.everyMs;
const _errs22 = errors;
if(!(((typeof data10 == "number") && (!(data10 % 1) && !isNaN(data10))) && (isFinite(data10)))){
return refuse(validate78, instancePath+"/everyMs", texts[3]);
}
if(errors === _errs22){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 > 600000 || isNaN(data10)){
return refuse(validate78, instancePath+"/everyMs", texts[12]);
}
else {
if(data10 < 100 || isNaN(data10)){
return refuse(validate78, instancePath+"/everyMs", texts[32]);
}
}
}
}
var valid0 = _errs22 === errors;
}
}
}
}
}
}
}
}
}
}
}
else {
return refuse(validate78, instancePath, texts[15]);
}
}
validate78.errors = vErrors;
return errors === 0;
}

function isTable(data) {
  return data && typeof data == "object" && !Array.isArray(data);
}
function escaped(character) {
  return character === '~' ? '~0' : '~1';
}
function lacking(name) {
  return "must have required property '" + name + "'";
}
function noted(errors, instancePath, message) {
  return [...(errors ?? []), { instancePath, message }];
}
function refuse(validator, instancePath, message) {
  validator.errors = [{ instancePath, message }];
  return false;
}
const texts = [
"must NOT have additional properties",
"must be string",
"must be equal to constant",
"must be integer",
"must be <= 9007199254740991",
"must be >= 1",
"must be >= 0",
"must be null",
"must match a schema in anyOf",
"must NOT have more than 8 items",
"must NOT have more than 300 characters",
"must be array",
"must be <= 600000",
"must be >= 1000",
"must be number",
"must be object",
"must NOT have more than 32768 characters",
"must NOT have more than 64 characters",
"must NOT have fewer than 1 characters",
"must NOT have more than 200 items",
"must NOT have more than 200 characters",
"must NOT have more than 65536 characters",
"must be boolean",
"must NOT have more than 1000 items",
"must NOT have more than 250 characters",
"must NOT have more than 2500 items",
"must NOT have more than 500 characters",
"must NOT have more than 64 items",
"must NOT have fewer than 1 items",
"must NOT have more than 255 characters",
"must be <= 65535",
"must be <= 60000",
"must be >= 100",
"must NOT have more than 2048 characters",
"must NOT have more than 4096 characters",
"must be equal to one of the allowed values",
"must NOT have more than 256 characters",
"must NOT have more than 16 items",
"must NOT have more than 1024 characters",
"must NOT have more than 256 items",
"must NOT have more than 253 characters",
"must be <= 1000",
"value of tag \"ask\" must be in oneOf",
"tag \"ask\" must be string",
"must be <= 86400000",
"must NOT have more than 21848 characters",
"must NOT have more than 400 characters",
"must NOT have more than 8192 characters",
"value of tag \"type\" must be in oneOf",
"tag \"type\" must be string",
"property name must be valid",
"must NOT have more than 20000 items",
"must NOT have more than 4200 characters",
"must NOT have fewer than 3 characters",
"must NOT have more than 100 characters",
"must NOT have more than 20 items",
"must NOT have more than 50 items",
"must NOT have more than 200000 characters",
"must be <= 4095",
"must be <= 10",
"must be <= 100",
"must NOT have more than 100 items",
"must be <= 1099511627776",
"must be <= 1000000",
"must NOT have more than 20000 characters",
"must NOT have more than 5000 characters",
"must NOT have more than 100000 characters",
"must be <= 3650",
"must be <= 3649",
"must be <= 604800000",
"must be <= 86400",
"must NOT have more than 1000 characters",
"must be <= 99",
"must NOT have more than 4000 characters",
"must be <= 2147483647",
"must NOT have more than 8000000 characters",
"must NOT have more than 10000 characters",
"must NOT have more than 1000000 characters",
"must NOT have more than 10 characters",
"must be >= 10000",
"must NOT have more than 32 characters",
"must be <= 4294967294",
"must be >= -20",
"must NOT have more than 4095 characters",
"must NOT have more than 60 characters",
"must NOT have more than 30 characters",
"must be <= 10000",
"must NOT have more than 80 characters",
"must NOT have more than 63 characters",
"must be <= 1048576",
"must be <= 32767",
"must be <= 2678400000",
"must NOT have more than 2000 characters",
"must be <= 599",
];

export const messageTypes = ["welcome","acknowledge","catalog","plan","apply","cancel","question","command","outputRead","type","resize","hangUp","gather","outputHeld","certificate","packs","addresses","restart","goAway"];
export const params = { absent: params_absent, alternatives: params_alternatives, aptRepository: params_aptRepository, artifact: params_artifact, assert: params_assert, authorizedKey: params_authorizedKey, certificate: params_certificate, command: params_command, compose: params_compose, container: params_container, cron: params_cron, directory: params_directory, dnfModule: params_dnfModule, dnfRepository: params_dnfRepository, dnsRecord: params_dnsRecord, exclusive: params_exclusive, file: params_file, filesystem: params_filesystem, firewall: params_firewall, git: params_git, group: params_group, guardedFile: params_guardedFile, hostname: params_hostname, hostsEntry: params_hostsEntry, hugepages: params_hugepages, kernelModule: params_kernelModule, limits: params_limits, link: params_link, locale: params_locale, logRotate: params_logRotate, mount: params_mount, mysqlDatabase: params_mysqlDatabase, mysqlGrant: params_mysqlGrant, mysqlUser: params_mysqlUser, package: params_package, packageUpdates: params_packageUpdates, postgresDatabase: params_postgresDatabase, postgresExtension: params_postgresExtension, postgresGrant: params_postgresGrant, postgresUser: params_postgresUser, pythonEnv: params_pythonEnv, reboot: params_reboot, selinuxBoolean: params_selinuxBoolean, selinuxFileContext: params_selinuxFileContext, selinuxPort: params_selinuxPort, service: params_service, sudoers: params_sudoers, swap: params_swap, sysctl: params_sysctl, timer: params_timer, timezone: params_timezone, unit: params_unit, unmanaged: params_unmanaged, user: params_user, wait: params_wait };
