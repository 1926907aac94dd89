// Made from the zod schemas by build/generate.ts: change those, then run `npm run generate`.
"use strict";
export const toAgent = validate20;
const schema31 = {"oneOf":{"0":{"properties":{"type":0,"revision":0,"host":0,"acknowledged":0,"factsHash":0,"packagesHash":0,"detailsHash":0,"sourcesHash":0,"term":0,"addresses":0,"standbys":0,"heartbeatMs":0,"spreadMs":0,"time":0}},"3":{"properties":{"type":0,"id":0,"instance":0,"catalog":0,"sealed":0,"simulate":0,"unapproved":0,"applied":0,"packages":0,"exclusive":0}},"4":{"properties":{"type":0,"assignment":0,"catalog":0,"sealed":0,"term":0,"notAfter":0,"preparation":0,"packages":0,"exclusive":0,"checks":0}}}};
const func1 = Object.prototype.hasOwnProperty;
const pattern4 = new RegExp("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", "u");
const pattern5 = new RegExp("^[0-9a-f]{64}$", "u");
const pattern9 = new RegExp("^https:\\/\\/[\\w.:[\\]-]+$", "u");
const pattern11 = new RegExp("^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$", "u");
const pattern13 = new RegExp("^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$", "u");
const pattern14 = new RegExp("^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$", "u");
const pattern17 = new RegExp("^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(prepare|stage|drain|converge|undrain|job)\\/[0-9]{1,6}$", "u");
const pattern24 = new RegExp("^https?:\\/\\/[^\\s/?#][^\\s]*$", "u");
const pattern25 = new RegExp("^[A-Za-z0-9_.:-]{1,260}$", "u");
const pattern26 = new RegExp("^[a-z_][a-z0-9_-]{0,31}$", "u");
const pattern30 = new RegExp("^[0-9a-f]{12}$", "u");

function validate20(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "welcome"){
const _errs2 = errors;
if(true){
if(isTable(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.revision === undefined) && (missing0 = "revision"))) || ((data.host === undefined) && (missing0 = "host"))) || ((data.acknowledged === undefined) && (missing0 = "acknowledged"))) || ((data.factsHash === undefined) && (missing0 = "factsHash"))) || ((data.heartbeatMs === undefined) && (missing0 = "heartbeatMs"))) || ((data.spreadMs === undefined) && (missing0 = "spreadMs"))) || ((data.time === undefined) && (missing0 = "time"))){
return refuse(validate20, instancePath, lacking(missing0));
}
else {
const _errs4 = errors;
for(const key0 in data){
if(!(func1.call(schema31.oneOf[0].properties, key0))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs4 === errors){
if(data.type !== undefined){
let data0 = data.type;
const _errs5 = errors;
if(!isString(data0)){
return refuse(validate20, instancePath+path0, 1);
}
if("welcome" !== data0){
return refuse(validate20, instancePath+path0, 2);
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
if(!(isInteger(data1))){
return refuse(validate20, instancePath+path1, 3);
}
if(errors === _errs7){
if(isNumber(data1)){
if(data1 > 9007199254740991 || isNaN(data1)){
return refuse(validate20, instancePath+path1, 4);
}
else {
if(data1 < 1 || isNaN(data1)){
return refuse(validate20, instancePath+path1, 5);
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
if(true){
if(isString(data2)){
if(!pattern4.test(data2)){
return refuse(validate20, instancePath+path2, 6);
}
}
else {
return refuse(validate20, instancePath+path2, 1);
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
if(!(isInteger(data3))){
return refuse(validate20, instancePath+path3, 3);
}
if(errors === _errs11){
if(isNumber(data3)){
if(data3 > 9007199254740991 || isNaN(data3)){
return refuse(validate20, instancePath+path3, 4);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate20, instancePath+path3, 7);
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
if(true){
if(isString(data4)){
if(!pattern5.test(data4)){
vErrors = noted(vErrors, instancePath+path4, 8);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path4, 1);
errors++;
}
}
var _valid0 = _errs15 === errors;
valid3 = valid3 || _valid0;
const _errs17 = errors;
if(data4 !== null){
vErrors = noted(vErrors, instancePath+path4, 9);
errors++;
}
var _valid0 = _errs17 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+path4, 10);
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
if(true){
if(isString(data5)){
if(!pattern5.test(data5)){
vErrors = noted(vErrors, instancePath+path5, 8);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path5, 1);
errors++;
}
}
var _valid1 = _errs21 === errors;
valid4 = valid4 || _valid1;
const _errs23 = errors;
if(data5 !== null){
vErrors = noted(vErrors, instancePath+path5, 9);
errors++;
}
var _valid1 = _errs23 === errors;
valid4 = valid4 || _valid1;
if(!valid4){
vErrors = noted(vErrors, instancePath+path5, 10);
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
if(true){
if(isString(data6)){
if(!pattern5.test(data6)){
vErrors = noted(vErrors, instancePath+path6, 8);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path6, 1);
errors++;
}
}
var _valid2 = _errs27 === errors;
valid5 = valid5 || _valid2;
const _errs29 = errors;
if(data6 !== null){
vErrors = noted(vErrors, instancePath+path6, 9);
errors++;
}
var _valid2 = _errs29 === errors;
valid5 = valid5 || _valid2;
if(!valid5){
vErrors = noted(vErrors, instancePath+path6, 10);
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
if(data.sourcesHash !== undefined){
let data7 = data.sourcesHash;
const _errs31 = errors;
const _errs32 = errors;
let valid6 = false;
const _errs33 = errors;
if(true){
if(isString(data7)){
if(!pattern5.test(data7)){
vErrors = noted(vErrors, instancePath+path7, 8);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path7, 1);
errors++;
}
}
var _valid3 = _errs33 === errors;
valid6 = valid6 || _valid3;
const _errs35 = errors;
if(data7 !== null){
vErrors = noted(vErrors, instancePath+path7, 9);
errors++;
}
var _valid3 = _errs35 === errors;
valid6 = valid6 || _valid3;
if(!valid6){
vErrors = noted(vErrors, instancePath+path7, 10);
errors++;
validate20.errors = vErrors;
return false;
}
else {
errors = _errs32;
if(vErrors !== null){
if(_errs32){
vErrors.length = _errs32;
}
else {
vErrors = null;
}
}
}
var valid2 = _errs31 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.term !== undefined){
let data8 = data.term;
const _errs37 = errors;
if(!(isInteger(data8))){
return refuse(validate20, instancePath+path8, 3);
}
if(errors === _errs37){
if(isNumber(data8)){
if(data8 > 9007199254740991 || isNaN(data8)){
return refuse(validate20, instancePath+path8, 4);
}
else {
if(data8 < 0 || isNaN(data8)){
return refuse(validate20, instancePath+path8, 7);
}
}
}
}
var valid2 = _errs37 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.addresses !== undefined){
let data9 = data.addresses;
const _errs39 = errors;
if(true){
if(isArray(data9)){
if(data9.length > 8){
return refuse(validate20, instancePath+path9, 11);
}
else {
var valid7 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs41 = errors;
if(true){
if(isString(data10)){
if(!pattern9.test(data10)){
return refuse(validate20, instancePath+path10 + i0, 12);
}
else {
if(isLonger(data10, 300)){
return refuse(validate20, instancePath+path10 + i0, 13);
}
}
}
else {
return refuse(validate20, instancePath+path10 + i0, 1);
}
}
var valid7 = _errs41 === errors;
if(!valid7){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path9, 14);
}
}
var valid2 = _errs39 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.standbys !== undefined){
let data11 = data.standbys;
const _errs43 = errors;
if(true){
if(isArray(data11)){
if(data11.length > 8){
return refuse(validate20, instancePath+path11, 11);
}
else {
var valid8 = true;
const len1 = data11.length;
for(let i1=0; i1<len1; i1++){
let data12 = data11[i1];
const _errs45 = errors;
if(true){
if(isString(data12)){
if(!pattern9.test(data12)){
return refuse(validate20, instancePath+path12 + i1, 12);
}
else {
if(isLonger(data12, 300)){
return refuse(validate20, instancePath+path12 + i1, 13);
}
}
}
else {
return refuse(validate20, instancePath+path12 + i1, 1);
}
}
var valid8 = _errs45 === errors;
if(!valid8){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path11, 14);
}
}
var valid2 = _errs43 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.heartbeatMs !== undefined){
let data13 = data.heartbeatMs;
const _errs47 = errors;
if(!(isInteger(data13))){
return refuse(validate20, instancePath+path13, 3);
}
if(errors === _errs47){
if(isNumber(data13)){
if(data13 > 600000 || isNaN(data13)){
return refuse(validate20, instancePath+path13, 15);
}
else {
if(data13 < 1000 || isNaN(data13)){
return refuse(validate20, instancePath+path13, 16);
}
}
}
}
var valid2 = _errs47 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.spreadMs !== undefined){
let data14 = data.spreadMs;
const _errs49 = errors;
if(!(isInteger(data14))){
return refuse(validate20, instancePath+path14, 3);
}
if(errors === _errs49){
if(isNumber(data14)){
if(data14 > 600000 || isNaN(data14)){
return refuse(validate20, instancePath+path14, 15);
}
else {
if(data14 < 0 || isNaN(data14)){
return refuse(validate20, instancePath+path14, 7);
}
}
}
}
var valid2 = _errs49 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data.time !== undefined){
let data15 = data.time;
const _errs51 = errors;
if(!(isNumber(data15))){
return refuse(validate20, instancePath+"/time", 17);
}
var valid2 = _errs51 === errors;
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
}
else {
return refuse(validate20, instancePath, 18);
}
}
var props0 = true;
}
else if(tag0 === "acknowledge"){
const _errs53 = errors;
if(true){
if(isTable(data)){
let missing1;
if(((data.type === undefined) && (missing1 = "type")) || ((data.seq === undefined) && (missing1 = "seq"))){
return refuse(validate20, instancePath, lacking(missing1));
}
else {
const _errs55 = errors;
for(const key1 in data){
if(!((key1 === "type") || (key1 === "seq"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs55 === errors){
if(data.type !== undefined){
let data16 = data.type;
const _errs56 = errors;
if(!isString(data16)){
return refuse(validate20, instancePath+path0, 1);
}
if("acknowledge" !== data16){
return refuse(validate20, instancePath+path0, 2);
}
var valid10 = _errs56 === errors;
}
else {
var valid10 = true;
}
if(valid10){
if(data.seq !== undefined){
let data17 = data.seq;
const _errs58 = errors;
if(!(isInteger(data17))){
return refuse(validate20, instancePath+path15, 3);
}
if(errors === _errs58){
if(isNumber(data17)){
if(data17 > 9007199254740991 || isNaN(data17)){
return refuse(validate20, instancePath+path15, 4);
}
else {
if(data17 < 0 || isNaN(data17)){
return refuse(validate20, instancePath+path15, 7);
}
}
}
}
var valid10 = _errs58 === errors;
}
else {
var valid10 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "catalog"){
const _errs60 = errors;
if(true){
if(isTable(data)){
let missing2;
if(((data.type === undefined) && (missing2 = "type")) || ((data.content === undefined) && (missing2 = "content"))){
return refuse(validate20, instancePath, lacking(missing2));
}
else {
const _errs62 = errors;
for(const key2 in data){
if(!((key2 === "type") || (key2 === "content"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs62 === errors){
if(data.type !== undefined){
let data18 = data.type;
const _errs63 = errors;
if(!isString(data18)){
return refuse(validate20, instancePath+path0, 1);
}
if("catalog" !== data18){
return refuse(validate20, instancePath+path0, 2);
}
var valid12 = _errs63 === errors;
}
else {
var valid12 = true;
}
if(valid12){
if(data.content !== undefined){
let data19 = data.content;
const _errs65 = errors;
if(true){
if(isString(data19)){
if(isLonger(data19, 32768)){
return refuse(validate20, instancePath+path16, 19);
}
}
else {
return refuse(validate20, instancePath+path16, 1);
}
}
var valid12 = _errs65 === errors;
}
else {
var valid12 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "plan"){
const _errs67 = errors;
if(true){
if(isTable(data)){
let missing3;
if(((((((data.type === undefined) && (missing3 = "type")) || ((data.id === undefined) && (missing3 = "id"))) || ((data.instance === undefined) && (missing3 = "instance"))) || ((data.catalog === undefined) && (missing3 = "catalog"))) || ((data.sealed === undefined) && (missing3 = "sealed"))) || ((data.simulate === undefined) && (missing3 = "simulate"))){
return refuse(validate20, instancePath, lacking(missing3));
}
else {
const _errs69 = errors;
for(const key3 in data){
if(!(func1.call(schema31.oneOf[3].properties, key3))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs69 === errors){
if(data.type !== undefined){
let data20 = data.type;
const _errs70 = errors;
if(!isString(data20)){
return refuse(validate20, instancePath+path0, 1);
}
if("plan" !== data20){
return refuse(validate20, instancePath+path0, 2);
}
var valid14 = _errs70 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.id !== undefined){
let data21 = data.id;
const _errs72 = errors;
if(true){
if(isString(data21)){
if(isLonger(data21, 64)){
return refuse(validate20, instancePath+path17, 20);
}
else {
if(data21.length < 1){
return refuse(validate20, instancePath+path17, 21);
}
}
}
else {
return refuse(validate20, instancePath+path17, 1);
}
}
var valid14 = _errs72 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.instance !== undefined){
let data22 = data.instance;
const _errs74 = errors;
if(true){
if(isString(data22)){
if(!pattern11.test(data22)){
return refuse(validate20, instancePath+path18, 22);
}
}
else {
return refuse(validate20, instancePath+path18, 1);
}
}
var valid14 = _errs74 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.catalog !== undefined){
let data23 = data.catalog;
const _errs76 = errors;
if(true){
if(isString(data23)){
if(!pattern5.test(data23)){
return refuse(validate20, instancePath+path19, 8);
}
}
else {
return refuse(validate20, instancePath+path19, 1);
}
}
var valid14 = _errs76 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.sealed !== undefined){
let data24 = data.sealed;
const _errs78 = errors;
if(true){
if(isArray(data24)){
if(data24.length > 200){
return refuse(validate20, instancePath+path20, 23);
}
else {
var valid15 = true;
const len2 = data24.length;
for(let i2=0; i2<len2; i2++){
let data25 = data24[i2];
const _errs80 = errors;
if(true){
if(isTable(data25)){
let missing4;
if((((data25.name === undefined) && (missing4 = "name")) || ((data25.version === undefined) && (missing4 = "version"))) || ((data25.box === undefined) && (missing4 = "box"))){
return refuse(validate20, instancePath+path21 + i2, lacking(missing4));
}
else {
const _errs82 = errors;
for(const key4 in data25){
if(!(((key4 === "name") || (key4 === "version")) || (key4 === "box"))){
return refuse(validate20, instancePath+path21 + i2, 0);
break;
}
}
if(_errs82 === errors){
if(data25.name !== undefined){
let data26 = data25.name;
const _errs83 = errors;
if(true){
if(isString(data26)){
if(!pattern13.test(data26)){
return refuse(validate20, instancePath+path21 + i2+path22, 24);
}
else {
if(isLonger(data26, 200)){
return refuse(validate20, instancePath+path21 + i2+path22, 25);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i2+path22, 1);
}
}
var valid16 = _errs83 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data25.version !== undefined){
let data27 = data25.version;
const _errs85 = errors;
if(!(isInteger(data27))){
return refuse(validate20, instancePath+path21 + i2+path23, 3);
}
if(errors === _errs85){
if(isNumber(data27)){
if(data27 > 9007199254740991 || isNaN(data27)){
return refuse(validate20, instancePath+path21 + i2+path23, 4);
}
else {
if(data27 < 1 || isNaN(data27)){
return refuse(validate20, instancePath+path21 + i2+path23, 5);
}
}
}
}
var valid16 = _errs85 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data25.box !== undefined){
let data28 = data25.box;
const _errs87 = errors;
if(true){
if(errors === _errs87){
if(isString(data28)){
if(!pattern14.test(data28)){
return refuse(validate20, instancePath+path21 + i2+path24, 26);
}
else {
if(isLonger(data28, 65536)){
return refuse(validate20, instancePath+path21 + i2+path24, 27);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i2+path24, 1);
}
}
}
var valid16 = _errs87 === errors;
}
else {
var valid16 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path21 + i2, 18);
}
}
var valid15 = _errs80 === errors;
if(!valid15){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path20, 14);
}
}
var valid14 = _errs78 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.simulate !== undefined){
const _errs89 = errors;
if(typeof data.simulate !== "boolean"){
return refuse(validate20, instancePath+"/simulate", 28);
}
var valid14 = _errs89 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.unapproved !== undefined){
let data30 = data.unapproved;
const _errs91 = errors;
if(typeof data30 !== "boolean"){
return refuse(validate20, instancePath+path25, 28);
}
if(true !== data30){
return refuse(validate20, instancePath+path25, 2);
}
var valid14 = _errs91 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.applied !== undefined){
let data31 = data.applied;
const _errs93 = errors;
if(true){
if(isString(data31)){
if(!pattern5.test(data31)){
return refuse(validate20, instancePath+path26, 8);
}
}
else {
return refuse(validate20, instancePath+path26, 1);
}
}
var valid14 = _errs93 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.packages !== undefined){
let data32 = data.packages;
const _errs95 = errors;
if(true){
if(isTable(data32)){
let missing5;
if((data32.declared === undefined) && (missing5 = "declared")){
return refuse(validate20, instancePath+path27, lacking(missing5));
}
else {
const _errs97 = errors;
for(const key5 in data32){
if(!((((key5 === "declared") || (key5 === "planned")) || (key5 === "exact")) || (key5 === "unknownFrom"))){
return refuse(validate20, instancePath+path27, 0);
break;
}
}
if(_errs97 === errors){
if(data32.declared !== undefined){
let data33 = data32.declared;
const _errs98 = errors;
if(true){
if(isArray(data33)){
if(data33.length > 1000){
return refuse(validate20, instancePath+path28, 29);
}
else {
var valid18 = true;
const len3 = data33.length;
for(let i3=0; i3<len3; i3++){
let data34 = data33[i3];
const _errs100 = errors;
if(true){
if(isTable(data34)){
let missing6;
if((data34.name === undefined) && (missing6 = "name")){
return refuse(validate20, instancePath+path29 + i3, lacking(missing6));
}
else {
const _errs102 = errors;
for(const key6 in data34){
if(!(((key6 === "name") || (key6 === "version")) || (key6 === "absent"))){
return refuse(validate20, instancePath+path29 + i3, 0);
break;
}
}
if(_errs102 === errors){
if(data34.name !== undefined){
let data35 = data34.name;
const _errs103 = errors;
if(true){
if(isString(data35)){
if(isLonger(data35, 250)){
return refuse(validate20, instancePath+path29 + i3+path22, 30);
}
}
else {
return refuse(validate20, instancePath+path29 + i3+path22, 1);
}
}
var valid19 = _errs103 === errors;
}
else {
var valid19 = true;
}
if(valid19){
if(data34.version !== undefined){
let data36 = data34.version;
const _errs105 = errors;
if(true){
if(isString(data36)){
if(isLonger(data36, 200)){
return refuse(validate20, instancePath+path29 + i3+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path29 + i3+path23, 1);
}
}
var valid19 = _errs105 === errors;
}
else {
var valid19 = true;
}
if(valid19){
if(data34.absent !== undefined){
let data37 = data34.absent;
const _errs107 = errors;
if(typeof data37 !== "boolean"){
return refuse(validate20, instancePath+path29 + i3+path30, 28);
}
if(true !== data37){
return refuse(validate20, instancePath+path29 + i3+path30, 2);
}
var valid19 = _errs107 === errors;
}
else {
var valid19 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path29 + i3, 18);
}
}
var valid18 = _errs100 === errors;
if(!valid18){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path28, 14);
}
}
var valid17 = _errs98 === errors;
}
else {
var valid17 = true;
}
if(valid17){
if(data32.planned !== undefined){
let data38 = data32.planned;
const _errs109 = errors;
if(true){
if(isArray(data38)){
if(data38.length > 2500){
return refuse(validate20, instancePath+path31, 31);
}
else {
var valid20 = true;
const len4 = data38.length;
for(let i4=0; i4<len4; i4++){
let data39 = data38[i4];
const _errs111 = errors;
if(true){
if(isString(data39)){
if(isLonger(data39, 500)){
return refuse(validate20, instancePath+path32 + i4, 32);
}
}
else {
return refuse(validate20, instancePath+path32 + i4, 1);
}
}
var valid20 = _errs111 === errors;
if(!valid20){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path31, 14);
}
}
var valid17 = _errs109 === errors;
}
else {
var valid17 = true;
}
if(valid17){
if(data32.exact !== undefined){
let data40 = data32.exact;
const _errs113 = errors;
if(typeof data40 !== "boolean"){
return refuse(validate20, instancePath+path33, 28);
}
if(true !== data40){
return refuse(validate20, instancePath+path33, 2);
}
var valid17 = _errs113 === errors;
}
else {
var valid17 = true;
}
if(valid17){
if(data32.unknownFrom !== undefined){
let data41 = data32.unknownFrom;
const _errs115 = errors;
if(!(isInteger(data41))){
return refuse(validate20, instancePath+path34, 3);
}
if(errors === _errs115){
if(isNumber(data41)){
if(data41 > 9007199254740991 || isNaN(data41)){
return refuse(validate20, instancePath+path34, 4);
}
else {
if(data41 < 0 || isNaN(data41)){
return refuse(validate20, instancePath+path34, 7);
}
}
}
}
var valid17 = _errs115 === errors;
}
else {
var valid17 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path27, 18);
}
}
var valid14 = _errs95 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.exclusive !== undefined){
let data42 = data.exclusive;
const _errs117 = errors;
if(true){
if(isTable(data42)){
let missing7;
if(((data42.catalogs === undefined) && (missing7 = "catalogs")) || ((data42.removable === undefined) && (missing7 = "removable"))){
return refuse(validate20, instancePath+path35, lacking(missing7));
}
else {
const _errs119 = errors;
for(const key7 in data42){
if(!((key7 === "catalogs") || (key7 === "removable"))){
return refuse(validate20, instancePath+path35, 0);
break;
}
}
if(_errs119 === errors){
if(data42.catalogs !== undefined){
let data43 = data42.catalogs;
const _errs120 = errors;
if(true){
if(isArray(data43)){
if(data43.length > 1000){
return refuse(validate20, instancePath+path36, 29);
}
else {
var valid22 = true;
const len5 = data43.length;
for(let i5=0; i5<len5; i5++){
let data44 = data43[i5];
const _errs122 = errors;
if(true){
if(isString(data44)){
if(!pattern5.test(data44)){
return refuse(validate20, instancePath+path37 + i5, 8);
}
}
else {
return refuse(validate20, instancePath+path37 + i5, 1);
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
return refuse(validate20, instancePath+path36, 14);
}
}
var valid21 = _errs120 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data42.removable !== undefined){
let data45 = data42.removable;
const _errs124 = errors;
if(true){
if(isArray(data45)){
if(data45.length > 1000){
return refuse(validate20, instancePath+path38, 29);
}
else {
var valid23 = true;
const len6 = data45.length;
for(let i6=0; i6<len6; i6++){
let data46 = data45[i6];
const _errs126 = errors;
if(true){
if(isString(data46)){
if(isLonger(data46, 4096)){
return refuse(validate20, instancePath+path39 + i6, 33);
}
}
else {
return refuse(validate20, instancePath+path39 + i6, 1);
}
}
var valid23 = _errs126 === errors;
if(!valid23){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path38, 14);
}
}
var valid21 = _errs124 === errors;
}
else {
var valid21 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path35, 18);
}
}
var valid14 = _errs117 === errors;
}
else {
var valid14 = true;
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
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "apply"){
const _errs128 = errors;
if(true){
if(isTable(data)){
let missing8;
if(((((((data.type === undefined) && (missing8 = "type")) || ((data.assignment === undefined) && (missing8 = "assignment"))) || ((data.catalog === undefined) && (missing8 = "catalog"))) || ((data.sealed === undefined) && (missing8 = "sealed"))) || ((data.term === undefined) && (missing8 = "term"))) || ((data.notAfter === undefined) && (missing8 = "notAfter"))){
return refuse(validate20, instancePath, lacking(missing8));
}
else {
const _errs130 = errors;
for(const key8 in data){
if(!(func1.call(schema31.oneOf[4].properties, key8))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs130 === errors){
if(data.type !== undefined){
let data47 = data.type;
const _errs131 = errors;
if(!isString(data47)){
return refuse(validate20, instancePath+path0, 1);
}
if("apply" !== data47){
return refuse(validate20, instancePath+path0, 2);
}
var valid25 = _errs131 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.assignment !== undefined){
let data48 = data.assignment;
const _errs133 = errors;
if(true){
if(isString(data48)){
if(!pattern17.test(data48)){
return refuse(validate20, instancePath+path40, 34);
}
}
else {
return refuse(validate20, instancePath+path40, 1);
}
}
var valid25 = _errs133 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.catalog !== undefined){
let data49 = data.catalog;
const _errs135 = errors;
if(true){
if(isString(data49)){
if(!pattern5.test(data49)){
return refuse(validate20, instancePath+path19, 8);
}
}
else {
return refuse(validate20, instancePath+path19, 1);
}
}
var valid25 = _errs135 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.sealed !== undefined){
let data50 = data.sealed;
const _errs137 = errors;
if(true){
if(isArray(data50)){
if(data50.length > 200){
return refuse(validate20, instancePath+path20, 23);
}
else {
var valid26 = true;
const len7 = data50.length;
for(let i7=0; i7<len7; i7++){
let data51 = data50[i7];
const _errs139 = errors;
if(true){
if(isTable(data51)){
let missing9;
if((((data51.name === undefined) && (missing9 = "name")) || ((data51.version === undefined) && (missing9 = "version"))) || ((data51.box === undefined) && (missing9 = "box"))){
return refuse(validate20, instancePath+path21 + i7, lacking(missing9));
}
else {
const _errs141 = errors;
for(const key9 in data51){
if(!(((key9 === "name") || (key9 === "version")) || (key9 === "box"))){
return refuse(validate20, instancePath+path21 + i7, 0);
break;
}
}
if(_errs141 === errors){
if(data51.name !== undefined){
let data52 = data51.name;
const _errs142 = errors;
if(true){
if(isString(data52)){
if(!pattern13.test(data52)){
return refuse(validate20, instancePath+path21 + i7+path22, 24);
}
else {
if(isLonger(data52, 200)){
return refuse(validate20, instancePath+path21 + i7+path22, 25);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i7+path22, 1);
}
}
var valid27 = _errs142 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data51.version !== undefined){
let data53 = data51.version;
const _errs144 = errors;
if(!(isInteger(data53))){
return refuse(validate20, instancePath+path21 + i7+path23, 3);
}
if(errors === _errs144){
if(isNumber(data53)){
if(data53 > 9007199254740991 || isNaN(data53)){
return refuse(validate20, instancePath+path21 + i7+path23, 4);
}
else {
if(data53 < 1 || isNaN(data53)){
return refuse(validate20, instancePath+path21 + i7+path23, 5);
}
}
}
}
var valid27 = _errs144 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data51.box !== undefined){
let data54 = data51.box;
const _errs146 = errors;
if(true){
if(errors === _errs146){
if(isString(data54)){
if(!pattern14.test(data54)){
return refuse(validate20, instancePath+path21 + i7+path24, 26);
}
else {
if(isLonger(data54, 65536)){
return refuse(validate20, instancePath+path21 + i7+path24, 27);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i7+path24, 1);
}
}
}
var valid27 = _errs146 === errors;
}
else {
var valid27 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path21 + i7, 18);
}
}
var valid26 = _errs139 === errors;
if(!valid26){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path20, 14);
}
}
var valid25 = _errs137 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.term !== undefined){
let data55 = data.term;
const _errs148 = errors;
if(!(isInteger(data55))){
return refuse(validate20, instancePath+path8, 3);
}
if(errors === _errs148){
if(isNumber(data55)){
if(data55 > 9007199254740991 || isNaN(data55)){
return refuse(validate20, instancePath+path8, 4);
}
else {
if(data55 < 0 || isNaN(data55)){
return refuse(validate20, instancePath+path8, 7);
}
}
}
}
var valid25 = _errs148 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.notAfter !== undefined){
let data56 = data.notAfter;
const _errs150 = errors;
if(!(isNumber(data56))){
return refuse(validate20, instancePath+"/notAfter", 17);
}
var valid25 = _errs150 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.preparation !== undefined){
let data57 = data.preparation;
const _errs152 = errors;
if(true){
if(isTable(data57)){
let missing10;
if(((data57.packages === undefined) && (missing10 = "packages")) || ((data57.resources === undefined) && (missing10 = "resources"))){
return refuse(validate20, instancePath+path41, lacking(missing10));
}
else {
const _errs154 = errors;
for(const key10 in data57){
if(!(((key10 === "packages") || (key10 === "resources")) || (key10 === "installs"))){
return refuse(validate20, instancePath+path41, 0);
break;
}
}
if(_errs154 === errors){
if(data57.packages !== undefined){
let data58 = data57.packages;
const _errs155 = errors;
if(true){
if(isArray(data58)){
if(data58.length > 1500){
return refuse(validate20, instancePath+path42, 35);
}
else {
var valid29 = true;
const len8 = data58.length;
for(let i8=0; i8<len8; i8++){
let data59 = data58[i8];
const _errs157 = errors;
if(true){
if(isTable(data59)){
let missing11;
if((data59.name === undefined) && (missing11 = "name")){
return refuse(validate20, instancePath+path43 + i8, lacking(missing11));
}
else {
const _errs159 = errors;
for(const key11 in data59){
if(!((key11 === "name") || (key11 === "version"))){
return refuse(validate20, instancePath+path43 + i8, 0);
break;
}
}
if(_errs159 === errors){
if(data59.name !== undefined){
let data60 = data59.name;
const _errs160 = errors;
if(true){
if(isString(data60)){
if(isLonger(data60, 250)){
return refuse(validate20, instancePath+path43 + i8+path22, 30);
}
}
else {
return refuse(validate20, instancePath+path43 + i8+path22, 1);
}
}
var valid30 = _errs160 === errors;
}
else {
var valid30 = true;
}
if(valid30){
if(data59.version !== undefined){
let data61 = data59.version;
const _errs162 = errors;
if(true){
if(isString(data61)){
if(isLonger(data61, 200)){
return refuse(validate20, instancePath+path43 + i8+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path43 + i8+path23, 1);
}
}
var valid30 = _errs162 === errors;
}
else {
var valid30 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path43 + i8, 18);
}
}
var valid29 = _errs157 === errors;
if(!valid29){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path42, 14);
}
}
var valid28 = _errs155 === errors;
}
else {
var valid28 = true;
}
if(valid28){
if(data57.resources !== undefined){
let data62 = data57.resources;
const _errs164 = errors;
if(true){
if(isArray(data62)){
if(data62.length > 1500){
return refuse(validate20, instancePath+path44, 35);
}
else {
var valid31 = true;
const len9 = data62.length;
for(let i9=0; i9<len9; i9++){
let data63 = data62[i9];
const _errs166 = errors;
if(!(isInteger(data63))){
return refuse(validate20, instancePath+path45 + i9, 3);
}
if(errors === _errs166){
if(isNumber(data63)){
if(data63 > 9007199254740991 || isNaN(data63)){
return refuse(validate20, instancePath+path45 + i9, 4);
}
else {
if(data63 < 0 || isNaN(data63)){
return refuse(validate20, instancePath+path45 + i9, 7);
}
}
}
}
var valid31 = _errs166 === errors;
if(!valid31){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path44, 14);
}
}
var valid28 = _errs164 === errors;
}
else {
var valid28 = true;
}
if(valid28){
if(data57.installs !== undefined){
let data64 = data57.installs;
const _errs168 = errors;
if(true){
if(isArray(data64)){
if(data64.length > 16){
return refuse(validate20, instancePath+path46, 36);
}
else {
var valid32 = true;
const len10 = data64.length;
for(let i10=0; i10<len10; i10++){
let data65 = data64[i10];
const _errs170 = errors;
if(true){
if(isTable(data65)){
let missing12;
if(((data65.assignment === undefined) && (missing12 = "assignment")) || ((data65.packages === undefined) && (missing12 = "packages"))){
return refuse(validate20, instancePath+path47 + i10, lacking(missing12));
}
else {
const _errs172 = errors;
for(const key12 in data65){
if(!((key12 === "assignment") || (key12 === "packages"))){
return refuse(validate20, instancePath+path47 + i10, 0);
break;
}
}
if(_errs172 === errors){
if(data65.assignment !== undefined){
let data66 = data65.assignment;
const _errs173 = errors;
if(true){
if(isString(data66)){
if(!pattern17.test(data66)){
return refuse(validate20, instancePath+path47 + i10+path40, 34);
}
}
else {
return refuse(validate20, instancePath+path47 + i10+path40, 1);
}
}
var valid33 = _errs173 === errors;
}
else {
var valid33 = true;
}
if(valid33){
if(data65.packages !== undefined){
let data67 = data65.packages;
const _errs175 = errors;
if(true){
if(isArray(data67)){
if(data67.length > 500){
return refuse(validate20, instancePath+path47 + i10+path27, 37);
}
else {
var valid34 = true;
const len11 = data67.length;
for(let i11=0; i11<len11; i11++){
let data68 = data67[i11];
const _errs177 = errors;
if(true){
if(isTable(data68)){
let missing13;
if((((data68.name === undefined) && (missing13 = "name")) || ((data68.version === undefined) && (missing13 = "version"))) || ((data68.start === undefined) && (missing13 = "start"))){
return refuse(validate20, instancePath+path47 + i10+path48 + i11, lacking(missing13));
}
else {
const _errs179 = errors;
for(const key13 in data68){
if(!(((key13 === "name") || (key13 === "version")) || (key13 === "start"))){
return refuse(validate20, instancePath+path47 + i10+path48 + i11, 0);
break;
}
}
if(_errs179 === errors){
if(data68.name !== undefined){
let data69 = data68.name;
const _errs180 = errors;
if(true){
if(isString(data69)){
if(isLonger(data69, 250)){
return refuse(validate20, instancePath+path47 + i10+path48 + i11+path22, 30);
}
}
else {
return refuse(validate20, instancePath+path47 + i10+path48 + i11+path22, 1);
}
}
var valid35 = _errs180 === errors;
}
else {
var valid35 = true;
}
if(valid35){
if(data68.version !== undefined){
let data70 = data68.version;
const _errs182 = errors;
if(true){
if(isString(data70)){
if(isLonger(data70, 200)){
return refuse(validate20, instancePath+path47 + i10+path48 + i11+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path47 + i10+path48 + i11+path23, 1);
}
}
var valid35 = _errs182 === errors;
}
else {
var valid35 = true;
}
if(valid35){
if(data68.start !== undefined){
const _errs184 = errors;
if(typeof data68.start !== "boolean"){
return refuse(validate20, instancePath+path47 + i10+path48 + i11+path49, 28);
}
var valid35 = _errs184 === errors;
}
else {
var valid35 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path47 + i10+path48 + i11, 18);
}
}
var valid34 = _errs177 === errors;
if(!valid34){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path47 + i10+path27, 14);
}
}
var valid33 = _errs175 === errors;
}
else {
var valid33 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path47 + i10, 18);
}
}
var valid32 = _errs170 === errors;
if(!valid32){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path46, 14);
}
}
var valid28 = _errs168 === errors;
}
else {
var valid28 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path41, 18);
}
}
var valid25 = _errs152 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.packages !== undefined){
let data72 = data.packages;
const _errs186 = errors;
if(true){
if(isTable(data72)){
let missing14;
if((data72.declared === undefined) && (missing14 = "declared")){
return refuse(validate20, instancePath+path27, lacking(missing14));
}
else {
const _errs188 = errors;
for(const key14 in data72){
if(!((((key14 === "declared") || (key14 === "planned")) || (key14 === "exact")) || (key14 === "unknownFrom"))){
return refuse(validate20, instancePath+path27, 0);
break;
}
}
if(_errs188 === errors){
if(data72.declared !== undefined){
let data73 = data72.declared;
const _errs189 = errors;
if(true){
if(isArray(data73)){
if(data73.length > 1000){
return refuse(validate20, instancePath+path28, 29);
}
else {
var valid37 = true;
const len12 = data73.length;
for(let i12=0; i12<len12; i12++){
let data74 = data73[i12];
const _errs191 = errors;
if(true){
if(isTable(data74)){
let missing15;
if((data74.name === undefined) && (missing15 = "name")){
return refuse(validate20, instancePath+path29 + i12, lacking(missing15));
}
else {
const _errs193 = errors;
for(const key15 in data74){
if(!(((key15 === "name") || (key15 === "version")) || (key15 === "absent"))){
return refuse(validate20, instancePath+path29 + i12, 0);
break;
}
}
if(_errs193 === errors){
if(data74.name !== undefined){
let data75 = data74.name;
const _errs194 = errors;
if(true){
if(isString(data75)){
if(isLonger(data75, 250)){
return refuse(validate20, instancePath+path29 + i12+path22, 30);
}
}
else {
return refuse(validate20, instancePath+path29 + i12+path22, 1);
}
}
var valid38 = _errs194 === errors;
}
else {
var valid38 = true;
}
if(valid38){
if(data74.version !== undefined){
let data76 = data74.version;
const _errs196 = errors;
if(true){
if(isString(data76)){
if(isLonger(data76, 200)){
return refuse(validate20, instancePath+path29 + i12+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path29 + i12+path23, 1);
}
}
var valid38 = _errs196 === errors;
}
else {
var valid38 = true;
}
if(valid38){
if(data74.absent !== undefined){
let data77 = data74.absent;
const _errs198 = errors;
if(typeof data77 !== "boolean"){
return refuse(validate20, instancePath+path29 + i12+path30, 28);
}
if(true !== data77){
return refuse(validate20, instancePath+path29 + i12+path30, 2);
}
var valid38 = _errs198 === errors;
}
else {
var valid38 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path29 + i12, 18);
}
}
var valid37 = _errs191 === errors;
if(!valid37){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path28, 14);
}
}
var valid36 = _errs189 === errors;
}
else {
var valid36 = true;
}
if(valid36){
if(data72.planned !== undefined){
let data78 = data72.planned;
const _errs200 = errors;
if(true){
if(isArray(data78)){
if(data78.length > 2500){
return refuse(validate20, instancePath+path31, 31);
}
else {
var valid39 = true;
const len13 = data78.length;
for(let i13=0; i13<len13; i13++){
let data79 = data78[i13];
const _errs202 = errors;
if(true){
if(isString(data79)){
if(isLonger(data79, 500)){
return refuse(validate20, instancePath+path32 + i13, 32);
}
}
else {
return refuse(validate20, instancePath+path32 + i13, 1);
}
}
var valid39 = _errs202 === errors;
if(!valid39){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path31, 14);
}
}
var valid36 = _errs200 === errors;
}
else {
var valid36 = true;
}
if(valid36){
if(data72.exact !== undefined){
let data80 = data72.exact;
const _errs204 = errors;
if(typeof data80 !== "boolean"){
return refuse(validate20, instancePath+path33, 28);
}
if(true !== data80){
return refuse(validate20, instancePath+path33, 2);
}
var valid36 = _errs204 === errors;
}
else {
var valid36 = true;
}
if(valid36){
if(data72.unknownFrom !== undefined){
let data81 = data72.unknownFrom;
const _errs206 = errors;
if(!(isInteger(data81))){
return refuse(validate20, instancePath+path34, 3);
}
if(errors === _errs206){
if(isNumber(data81)){
if(data81 > 9007199254740991 || isNaN(data81)){
return refuse(validate20, instancePath+path34, 4);
}
else {
if(data81 < 0 || isNaN(data81)){
return refuse(validate20, instancePath+path34, 7);
}
}
}
}
var valid36 = _errs206 === errors;
}
else {
var valid36 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path27, 18);
}
}
var valid25 = _errs186 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.exclusive !== undefined){
let data82 = data.exclusive;
const _errs208 = errors;
if(true){
if(isTable(data82)){
let missing16;
if(((data82.catalogs === undefined) && (missing16 = "catalogs")) || ((data82.removable === undefined) && (missing16 = "removable"))){
return refuse(validate20, instancePath+path35, lacking(missing16));
}
else {
const _errs210 = errors;
for(const key16 in data82){
if(!((key16 === "catalogs") || (key16 === "removable"))){
return refuse(validate20, instancePath+path35, 0);
break;
}
}
if(_errs210 === errors){
if(data82.catalogs !== undefined){
let data83 = data82.catalogs;
const _errs211 = errors;
if(true){
if(isArray(data83)){
if(data83.length > 1000){
return refuse(validate20, instancePath+path36, 29);
}
else {
var valid41 = true;
const len14 = data83.length;
for(let i14=0; i14<len14; i14++){
let data84 = data83[i14];
const _errs213 = errors;
if(true){
if(isString(data84)){
if(!pattern5.test(data84)){
return refuse(validate20, instancePath+path37 + i14, 8);
}
}
else {
return refuse(validate20, instancePath+path37 + i14, 1);
}
}
var valid41 = _errs213 === errors;
if(!valid41){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path36, 14);
}
}
var valid40 = _errs211 === errors;
}
else {
var valid40 = true;
}
if(valid40){
if(data82.removable !== undefined){
let data85 = data82.removable;
const _errs215 = errors;
if(true){
if(isArray(data85)){
if(data85.length > 1000){
return refuse(validate20, instancePath+path38, 29);
}
else {
var valid42 = true;
const len15 = data85.length;
for(let i15=0; i15<len15; i15++){
let data86 = data85[i15];
const _errs217 = errors;
if(true){
if(isString(data86)){
if(isLonger(data86, 4096)){
return refuse(validate20, instancePath+path39 + i15, 33);
}
}
else {
return refuse(validate20, instancePath+path39 + i15, 1);
}
}
var valid42 = _errs217 === errors;
if(!valid42){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path38, 14);
}
}
var valid40 = _errs215 === errors;
}
else {
var valid40 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path35, 18);
}
}
var valid25 = _errs208 === errors;
}
else {
var valid25 = true;
}
if(valid25){
if(data.checks !== undefined){
let data87 = data.checks;
const _errs219 = errors;
if(true){
if(isTable(data87)){
let missing17;
if((data87.mayStop === undefined) && (missing17 = "mayStop")){
return refuse(validate20, instancePath+path50, lacking(missing17));
}
else {
const _errs221 = errors;
for(const key17 in data87){
if(!((key17 === "mayStop") || (key17 === "noUndo"))){
return refuse(validate20, instancePath+path50, 0);
break;
}
}
if(_errs221 === errors){
if(data87.mayStop !== undefined){
let data88 = data87.mayStop;
const _errs222 = errors;
if(true){
if(isArray(data88)){
if(data88.length > 1024){
return refuse(validate20, instancePath+path51, 38);
}
else {
var valid44 = true;
const len16 = data88.length;
for(let i16=0; i16<len16; i16++){
let data89 = data88[i16];
const _errs224 = errors;
if(true){
if(isString(data89)){
if(isLonger(data89, 300)){
return refuse(validate20, instancePath+path52 + i16, 13);
}
}
else {
return refuse(validate20, instancePath+path52 + i16, 1);
}
}
var valid44 = _errs224 === errors;
if(!valid44){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path51, 14);
}
}
var valid43 = _errs222 === errors;
}
else {
var valid43 = true;
}
if(valid43){
if(data87.noUndo !== undefined){
let data90 = data87.noUndo;
const _errs226 = errors;
if(true){
if(isString(data90)){
if(isLonger(data90, 1024)){
return refuse(validate20, instancePath+path53, 39);
}
}
else {
return refuse(validate20, instancePath+path53, 1);
}
}
var valid43 = _errs226 === errors;
}
else {
var valid43 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path50, 18);
}
}
var valid25 = _errs219 === errors;
}
else {
var valid25 = true;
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
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "cancel"){
const _errs228 = errors;
if(true){
if(isTable(data)){
let missing18;
if(((data.type === undefined) && (missing18 = "type")) || ((data.assignment === undefined) && (missing18 = "assignment"))){
return refuse(validate20, instancePath, lacking(missing18));
}
else {
const _errs230 = errors;
for(const key18 in data){
if(!(((key18 === "type") || (key18 === "assignment")) || (key18 === "kill"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs230 === errors){
if(data.type !== undefined){
let data91 = data.type;
const _errs231 = errors;
if(!isString(data91)){
return refuse(validate20, instancePath+path0, 1);
}
if("cancel" !== data91){
return refuse(validate20, instancePath+path0, 2);
}
var valid46 = _errs231 === errors;
}
else {
var valid46 = true;
}
if(valid46){
if(data.assignment !== undefined){
let data92 = data.assignment;
const _errs233 = errors;
if(true){
if(isString(data92)){
if(!pattern17.test(data92)){
return refuse(validate20, instancePath+path40, 34);
}
}
else {
return refuse(validate20, instancePath+path40, 1);
}
}
var valid46 = _errs233 === errors;
}
else {
var valid46 = true;
}
if(valid46){
if(data.kill !== undefined){
const _errs235 = errors;
if(typeof data.kill !== "boolean"){
return refuse(validate20, instancePath+"/kill", 28);
}
var valid46 = _errs235 === errors;
}
else {
var valid46 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "question"){
const _errs237 = errors;
if(true){
if(isTable(data)){
let missing19;
if(((((data.type === undefined) && (missing19 = "type")) || ((data.id === undefined) && (missing19 = "id"))) || ((data.asks === undefined) && (missing19 = "asks"))) || ((data.sealed === undefined) && (missing19 = "sealed"))){
return refuse(validate20, instancePath, lacking(missing19));
}
else {
const _errs239 = errors;
for(const key19 in data){
if(!((((key19 === "type") || (key19 === "id")) || (key19 === "asks")) || (key19 === "sealed"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs239 === errors){
if(data.type !== undefined){
let data94 = data.type;
const _errs240 = errors;
if(!isString(data94)){
return refuse(validate20, instancePath+path0, 1);
}
if("question" !== data94){
return refuse(validate20, instancePath+path0, 2);
}
var valid48 = _errs240 === errors;
}
else {
var valid48 = true;
}
if(valid48){
if(data.id !== undefined){
let data95 = data.id;
const _errs242 = errors;
if(true){
if(isString(data95)){
if(isLonger(data95, 64)){
return refuse(validate20, instancePath+path17, 20);
}
else {
if(data95.length < 1){
return refuse(validate20, instancePath+path17, 21);
}
}
}
else {
return refuse(validate20, instancePath+path17, 1);
}
}
var valid48 = _errs242 === errors;
}
else {
var valid48 = true;
}
if(valid48){
if(data.asks !== undefined){
let data96 = data.asks;
const _errs244 = errors;
if(true){
if(isArray(data96)){
if(data96.length > 64){
return refuse(validate20, instancePath+path54, 40);
}
else {
if(data96.length < 1){
return refuse(validate20, instancePath+path54, 41);
}
else {
var valid49 = true;
const len17 = data96.length;
for(let i17=0; i17<len17; i17++){
let data97 = data96[i17];
const _errs246 = errors;
if(true){
if(isTable(data97)){
const tag1 = data97.ask;
if(typeof tag1 == "string"){
if(tag1 === "tcp"){
const _errs249 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing20;
if(((data97.ask === undefined) && (missing20 = "ask")) || ((data97.port === undefined) && (missing20 = "port"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing20));
}
else {
const _errs251 = errors;
for(const key20 in data97){
if(!((((key20 === "ask") || (key20 === "host")) || (key20 === "port")) || (key20 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs251 === errors){
if(data97.ask !== undefined){
let data98 = data97.ask;
const _errs252 = errors;
if(!isString(data98)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("tcp" !== data98){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid52 = _errs252 === errors;
}
else {
var valid52 = true;
}
if(valid52){
if(data97.host !== undefined){
let data99 = data97.host;
const _errs254 = errors;
if(true){
if(isString(data99)){
if(isLonger(data99, 255)){
return refuse(validate20, instancePath+path55 + i17+path2, 42);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path2, 1);
}
}
var valid52 = _errs254 === errors;
}
else {
var valid52 = true;
}
if(valid52){
if(data97.port !== undefined){
let data100 = data97.port;
const _errs256 = errors;
if(!(isInteger(data100))){
return refuse(validate20, instancePath+path55 + i17+path57, 3);
}
if(errors === _errs256){
if(isNumber(data100)){
if(data100 > 65535 || isNaN(data100)){
return refuse(validate20, instancePath+path55 + i17+path57, 43);
}
else {
if(data100 < 1 || isNaN(data100)){
return refuse(validate20, instancePath+path55 + i17+path57, 5);
}
}
}
}
var valid52 = _errs256 === errors;
}
else {
var valid52 = true;
}
if(valid52){
let data101 = data97.timeoutMs;
const _errs258 = errors;
if(!(isInteger(data101))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs258){
if(isNumber(data101)){
if(data101 > 60000 || isNaN(data101)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data101 < 100 || isNaN(data101)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid52 = _errs258 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
var props1 = true;
}
else if(tag1 === "http"){
const _errs260 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing21;
if(((data97.ask === undefined) && (missing21 = "ask")) || ((data97.url === undefined) && (missing21 = "url"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing21));
}
else {
const _errs262 = errors;
for(const key21 in data97){
if(!((((key21 === "ask") || (key21 === "url")) || (key21 === "headers")) || (key21 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs262 === errors){
if(data97.ask !== undefined){
let data102 = data97.ask;
const _errs263 = errors;
if(!isString(data102)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("http" !== data102){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid54 = _errs263 === errors;
}
else {
var valid54 = true;
}
if(valid54){
if(data97.url !== undefined){
let data103 = data97.url;
const _errs265 = errors;
if(true){
if(isString(data103)){
if(!pattern24.test(data103)){
return refuse(validate20, instancePath+path55 + i17+path59, 46);
}
else {
if(isLonger(data103, 2048)){
return refuse(validate20, instancePath+path55 + i17+path59, 47);
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path59, 1);
}
}
var valid54 = _errs265 === errors;
}
else {
var valid54 = true;
}
if(valid54){
if(data97.headers !== undefined){
let data104 = data97.headers;
const _errs267 = errors;
if(true){
if(isTable(data104)){
const _errs269 = errors;
for(const key22 in data104){
if(!((key22 === "Host") || (key22 === "X-Forwarded-Proto"))){
return refuse(validate20, instancePath+path55 + i17+path60, 0);
break;
}
}
if(_errs269 === errors){
if(data104.Host !== undefined){
let data105 = data104.Host;
const _errs270 = errors;
if(true){
if(isString(data105)){
if(!pattern25.test(data105)){
return refuse(validate20, instancePath+path55 + i17+path61, 48);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path61, 1);
}
}
var valid55 = _errs270 === errors;
}
else {
var valid55 = true;
}
if(valid55){
if(data104["X-Forwarded-Proto"] !== undefined){
let data106 = data104["X-Forwarded-Proto"];
const _errs272 = errors;
if(!isString(data106)){
return refuse(validate20, instancePath+path55 + i17+"/headers/X-Forwarded-Proto", 1);
}
if(!((data106 === "http") || (data106 === "https"))){
return refuse(validate20, instancePath+path55 + i17+"/headers/X-Forwarded-Proto", 49);
}
var valid55 = _errs272 === errors;
}
else {
var valid55 = true;
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path60, 18);
}
}
var valid54 = _errs267 === errors;
}
else {
var valid54 = true;
}
if(valid54){
let data107 = data97.timeoutMs;
const _errs274 = errors;
if(!(isInteger(data107))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs274){
if(isNumber(data107)){
if(data107 > 60000 || isNaN(data107)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data107 < 100 || isNaN(data107)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid54 = _errs274 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "file"){
const _errs276 = errors;
if(true){
if(isTable(data97)){
let missing22;
if(((data97.ask === undefined) && (missing22 = "ask")) || ((data97.path === undefined) && (missing22 = "path"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing22));
}
else {
const _errs278 = errors;
for(const key23 in data97){
if(!(((key23 === "ask") || (key23 === "path")) || (key23 === "as"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs278 === errors){
if(data97.ask !== undefined){
let data108 = data97.ask;
const _errs279 = errors;
if(!isString(data108)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("file" !== data108){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid57 = _errs279 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data97.path !== undefined){
let data109 = data97.path;
const _errs281 = errors;
if(true){
if(isString(data109)){
if(isLonger(data109, 4096)){
return refuse(validate20, instancePath+path55 + i17+path62, 33);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path62, 1);
}
}
var valid57 = _errs281 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data97.as !== undefined){
let data110 = data97.as;
const _errs283 = errors;
if(!isString(data110)){
return refuse(validate20, instancePath+path55 + i17+path63, 1);
}
if(!((data110 === "digest") || (data110 === "bytes"))){
return refuse(validate20, instancePath+path55 + i17+path63, 49);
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
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "unit"){
const _errs285 = errors;
if(true){
if(isTable(data97)){
let missing23;
if(((data97.ask === undefined) && (missing23 = "ask")) || ((data97.name === undefined) && (missing23 = "name"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing23));
}
else {
const _errs287 = errors;
for(const key24 in data97){
if(!((key24 === "ask") || (key24 === "name"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs287 === errors){
if(data97.ask !== undefined){
let data111 = data97.ask;
const _errs288 = errors;
if(!isString(data111)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("unit" !== data111){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid59 = _errs288 === errors;
}
else {
var valid59 = true;
}
if(valid59){
if(data97.name !== undefined){
let data112 = data97.name;
const _errs290 = errors;
if(true){
if(isString(data112)){
if(isLonger(data112, 256)){
return refuse(validate20, instancePath+path55 + i17+path22, 50);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path22, 1);
}
}
var valid59 = _errs290 === errors;
}
else {
var valid59 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "redis"){
const _errs292 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing24;
if((((data97.ask === undefined) && (missing24 = "ask")) || ((data97.port === undefined) && (missing24 = "port"))) || ((data97.words === undefined) && (missing24 = "words"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing24));
}
else {
const _errs294 = errors;
for(const key25 in data97){
if(!((((((key25 === "ask") || (key25 === "host")) || (key25 === "port")) || (key25 === "words")) || (key25 === "password")) || (key25 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs294 === errors){
if(data97.ask !== undefined){
let data113 = data97.ask;
const _errs295 = errors;
if(!isString(data113)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("redis" !== data113){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid61 = _errs295 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data97.host !== undefined){
let data114 = data97.host;
const _errs297 = errors;
if(true){
if(isString(data114)){
if(isLonger(data114, 255)){
return refuse(validate20, instancePath+path55 + i17+path2, 42);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path2, 1);
}
}
var valid61 = _errs297 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data97.port !== undefined){
let data115 = data97.port;
const _errs299 = errors;
if(!(isInteger(data115))){
return refuse(validate20, instancePath+path55 + i17+path57, 3);
}
if(errors === _errs299){
if(isNumber(data115)){
if(data115 > 65535 || isNaN(data115)){
return refuse(validate20, instancePath+path55 + i17+path57, 43);
}
else {
if(data115 < 1 || isNaN(data115)){
return refuse(validate20, instancePath+path55 + i17+path57, 5);
}
}
}
}
var valid61 = _errs299 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data97.words !== undefined){
let data116 = data97.words;
const _errs301 = errors;
if(true){
if(isArray(data116)){
if(data116.length > 16){
return refuse(validate20, instancePath+path55 + i17+path64, 36);
}
else {
if(data116.length < 1){
return refuse(validate20, instancePath+path55 + i17+path64, 41);
}
else {
var valid62 = true;
const len18 = data116.length;
for(let i18=0; i18<len18; i18++){
let data117 = data116[i18];
const _errs303 = errors;
if(true){
if(isString(data117)){
if(isLonger(data117, 1024)){
return refuse(validate20, instancePath+path55 + i17+path65 + i18, 39);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path65 + i18, 1);
}
}
var valid62 = _errs303 === errors;
if(!valid62){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path64, 14);
}
}
var valid61 = _errs301 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data97.password !== undefined){
let data118 = data97.password;
const _errs305 = errors;
if(true){
if(isString(data118)){
if(isLonger(data118, 1024)){
return refuse(validate20, instancePath+path55 + i17+path66, 39);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path66, 1);
}
}
var valid61 = _errs305 === errors;
}
else {
var valid61 = true;
}
if(valid61){
let data119 = data97.timeoutMs;
const _errs307 = errors;
if(!(isInteger(data119))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs307){
if(isNumber(data119)){
if(data119 > 60000 || isNaN(data119)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data119 < 100 || isNaN(data119)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid61 = _errs307 === errors;
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "command"){
const _errs309 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing25;
if(((data97.ask === undefined) && (missing25 = "ask")) || ((data97.argv === undefined) && (missing25 = "argv"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing25));
}
else {
const _errs311 = errors;
for(const key26 in data97){
if(!(((((key26 === "ask") || (key26 === "argv")) || (key26 === "group")) || (key26 === "reads")) || (key26 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs311 === errors){
if(data97.ask !== undefined){
let data120 = data97.ask;
const _errs312 = errors;
if(!isString(data120)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("command" !== data120){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid64 = _errs312 === errors;
}
else {
var valid64 = true;
}
if(valid64){
if(data97.argv !== undefined){
let data121 = data97.argv;
const _errs314 = errors;
if(true){
if(isArray(data121)){
if(data121.length > 256){
return refuse(validate20, instancePath+path55 + i17+path67, 51);
}
else {
if(data121.length < 1){
return refuse(validate20, instancePath+path55 + i17+path67, 41);
}
else {
var valid65 = true;
const len19 = data121.length;
for(let i19=0; i19<len19; i19++){
let data122 = data121[i19];
const _errs316 = errors;
if(true){
if(isString(data122)){
if(isLonger(data122, 4096)){
return refuse(validate20, instancePath+path55 + i17+path68 + i19, 33);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path68 + i19, 1);
}
}
var valid65 = _errs316 === errors;
if(!valid65){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path67, 14);
}
}
var valid64 = _errs314 === errors;
}
else {
var valid64 = true;
}
if(valid64){
if(data97.group !== undefined){
let data123 = data97.group;
const _errs318 = errors;
if(true){
if(isString(data123)){
if(!pattern26.test(data123)){
return refuse(validate20, instancePath+path55 + i17+path69, 52);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path69, 1);
}
}
var valid64 = _errs318 === errors;
}
else {
var valid64 = true;
}
if(valid64){
if(data97.reads !== undefined){
let data124 = data97.reads;
const _errs320 = errors;
if(!isString(data124)){
return refuse(validate20, instancePath+path55 + i17+path70, 1);
}
if("everything" !== data124){
return refuse(validate20, instancePath+path55 + i17+path70, 2);
}
var valid64 = _errs320 === errors;
}
else {
var valid64 = true;
}
if(valid64){
let data125 = data97.timeoutMs;
const _errs322 = errors;
if(!(isInteger(data125))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs322){
if(isNumber(data125)){
if(data125 > 60000 || isNaN(data125)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data125 < 100 || isNaN(data125)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid64 = _errs322 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "clock"){
const _errs324 = errors;
if(true){
if(isTable(data97)){
let missing26;
if((data97.ask === undefined) && (missing26 = "ask")){
return refuse(validate20, instancePath+path55 + i17, lacking(missing26));
}
else {
const _errs326 = errors;
for(const key27 in data97){
if(!(key27 === "ask")){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs326 === errors){
if(data97.ask !== undefined){
let data126 = data97.ask;
if(!isString(data126)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("clock" !== data126){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "ports"){
const _errs329 = errors;
if(true){
if(isTable(data97)){
let missing27;
if(((data97.ask === undefined) && (missing27 = "ask")) || ((data97.ports === undefined) && (missing27 = "ports"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing27));
}
else {
const _errs331 = errors;
for(const key28 in data97){
if(!((key28 === "ask") || (key28 === "ports"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs331 === errors){
if(data97.ask !== undefined){
let data127 = data97.ask;
const _errs332 = errors;
if(!isString(data127)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("ports" !== data127){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid69 = _errs332 === errors;
}
else {
var valid69 = true;
}
if(valid69){
if(data97.ports !== undefined){
let data128 = data97.ports;
const _errs334 = errors;
if(true){
if(isArray(data128)){
if(data128.length > 256){
return refuse(validate20, instancePath+path55 + i17+path71, 51);
}
else {
var valid70 = true;
const len20 = data128.length;
for(let i20=0; i20<len20; i20++){
let data129 = data128[i20];
const _errs336 = errors;
if(true){
if(isTable(data129)){
let missing28;
if(((data129.transport === undefined) && (missing28 = "transport")) || ((data129.port === undefined) && (missing28 = "port"))){
return refuse(validate20, instancePath+path55 + i17+path72 + i20, lacking(missing28));
}
else {
const _errs338 = errors;
for(const key29 in data129){
if(!((key29 === "transport") || (key29 === "port"))){
return refuse(validate20, instancePath+path55 + i17+path72 + i20, 0);
break;
}
}
if(_errs338 === errors){
if(data129.transport !== undefined){
let data130 = data129.transport;
const _errs339 = errors;
if(!isString(data130)){
return refuse(validate20, instancePath+path55 + i17+path72 + i20+path73, 1);
}
if(!((data130 === "tcp") || (data130 === "udp"))){
return refuse(validate20, instancePath+path55 + i17+path72 + i20+path73, 49);
}
var valid71 = _errs339 === errors;
}
else {
var valid71 = true;
}
if(valid71){
if(data129.port !== undefined){
let data131 = data129.port;
const _errs341 = errors;
if(!(isInteger(data131))){
return refuse(validate20, instancePath+path55 + i17+path72 + i20+path57, 3);
}
if(errors === _errs341){
if(isNumber(data131)){
if(data131 > 65535 || isNaN(data131)){
return refuse(validate20, instancePath+path55 + i17+path72 + i20+path57, 43);
}
else {
if(data131 < 1 || isNaN(data131)){
return refuse(validate20, instancePath+path55 + i17+path72 + i20+path57, 5);
}
}
}
}
var valid71 = _errs341 === errors;
}
else {
var valid71 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path72 + i20, 18);
}
}
var valid70 = _errs336 === errors;
if(!valid70){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path71, 14);
}
}
var valid69 = _errs334 === errors;
}
else {
var valid69 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "lookup"){
const _errs343 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing29;
if(((data97.ask === undefined) && (missing29 = "ask")) || ((data97.name === undefined) && (missing29 = "name"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing29));
}
else {
const _errs345 = errors;
for(const key30 in data97){
if(!(((key30 === "ask") || (key30 === "name")) || (key30 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs345 === errors){
if(data97.ask !== undefined){
let data132 = data97.ask;
const _errs346 = errors;
if(!isString(data132)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("lookup" !== data132){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid73 = _errs346 === errors;
}
else {
var valid73 = true;
}
if(valid73){
if(data97.name !== undefined){
let data133 = data97.name;
const _errs348 = errors;
if(true){
if(isString(data133)){
if(isLonger(data133, 253)){
return refuse(validate20, instancePath+path55 + i17+path22, 53);
}
else {
if(data133.length < 1){
return refuse(validate20, instancePath+path55 + i17+path22, 21);
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path22, 1);
}
}
var valid73 = _errs348 === errors;
}
else {
var valid73 = true;
}
if(valid73){
let data134 = data97.timeoutMs;
const _errs350 = errors;
if(!(isInteger(data134))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs350){
if(isNumber(data134)){
if(data134 > 60000 || isNaN(data134)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data134 < 100 || isNaN(data134)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid73 = _errs350 === errors;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "listen"){
const _errs352 = errors;
if(true){
if(isTable(data97)){
let missing30;
if(((((data97.ask === undefined) && (missing30 = "ask")) || ((data97.transport === undefined) && (missing30 = "transport"))) || ((data97.port === undefined) && (missing30 = "port"))) || ((data97.forMs === undefined) && (missing30 = "forMs"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing30));
}
else {
const _errs354 = errors;
for(const key31 in data97){
if(!((((key31 === "ask") || (key31 === "transport")) || (key31 === "port")) || (key31 === "forMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs354 === errors){
if(data97.ask !== undefined){
let data135 = data97.ask;
const _errs355 = errors;
if(!isString(data135)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("listen" !== data135){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid75 = _errs355 === errors;
}
else {
var valid75 = true;
}
if(valid75){
if(data97.transport !== undefined){
let data136 = data97.transport;
const _errs357 = errors;
if(!isString(data136)){
return refuse(validate20, instancePath+path55 + i17+path73, 1);
}
if(!((data136 === "tcp") || (data136 === "udp"))){
return refuse(validate20, instancePath+path55 + i17+path73, 49);
}
var valid75 = _errs357 === errors;
}
else {
var valid75 = true;
}
if(valid75){
if(data97.port !== undefined){
let data137 = data97.port;
const _errs359 = errors;
if(!(isInteger(data137))){
return refuse(validate20, instancePath+path55 + i17+path57, 3);
}
if(errors === _errs359){
if(isNumber(data137)){
if(data137 > 65535 || isNaN(data137)){
return refuse(validate20, instancePath+path55 + i17+path57, 43);
}
else {
if(data137 < 1 || isNaN(data137)){
return refuse(validate20, instancePath+path55 + i17+path57, 5);
}
}
}
}
var valid75 = _errs359 === errors;
}
else {
var valid75 = true;
}
if(valid75){
if(data97.forMs !== undefined){
let data138 = data97.forMs;
const _errs361 = errors;
if(!(isInteger(data138))){
return refuse(validate20, instancePath+path55 + i17+path74, 3);
}
if(errors === _errs361){
if(isNumber(data138)){
if(data138 > 60000 || isNaN(data138)){
return refuse(validate20, instancePath+path55 + i17+path74, 44);
}
else {
if(data138 < 100 || isNaN(data138)){
return refuse(validate20, instancePath+path55 + i17+path74, 45);
}
}
}
}
var valid75 = _errs361 === errors;
}
else {
var valid75 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "udp"){
const _errs363 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing31;
if((((data97.ask === undefined) && (missing31 = "ask")) || ((data97.host === undefined) && (missing31 = "host"))) || ((data97.port === undefined) && (missing31 = "port"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing31));
}
else {
const _errs365 = errors;
for(const key32 in data97){
if(!((((key32 === "ask") || (key32 === "host")) || (key32 === "port")) || (key32 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs365 === errors){
if(data97.ask !== undefined){
let data139 = data97.ask;
const _errs366 = errors;
if(!isString(data139)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("udp" !== data139){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid77 = _errs366 === errors;
}
else {
var valid77 = true;
}
if(valid77){
if(data97.host !== undefined){
let data140 = data97.host;
const _errs368 = errors;
if(true){
if(isString(data140)){
if(isLonger(data140, 255)){
return refuse(validate20, instancePath+path55 + i17+path2, 42);
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path2, 1);
}
}
var valid77 = _errs368 === errors;
}
else {
var valid77 = true;
}
if(valid77){
if(data97.port !== undefined){
let data141 = data97.port;
const _errs370 = errors;
if(!(isInteger(data141))){
return refuse(validate20, instancePath+path55 + i17+path57, 3);
}
if(errors === _errs370){
if(isNumber(data141)){
if(data141 > 65535 || isNaN(data141)){
return refuse(validate20, instancePath+path55 + i17+path57, 43);
}
else {
if(data141 < 1 || isNaN(data141)){
return refuse(validate20, instancePath+path55 + i17+path57, 5);
}
}
}
}
var valid77 = _errs370 === errors;
}
else {
var valid77 = true;
}
if(valid77){
let data142 = data97.timeoutMs;
const _errs372 = errors;
if(!(isInteger(data142))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs372){
if(isNumber(data142)){
if(data142 > 60000 || isNaN(data142)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data142 < 100 || isNaN(data142)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid77 = _errs372 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "processes"){
const _errs374 = errors;
if(true){
if(isTable(data97)){
let missing32;
if((data97.ask === undefined) && (missing32 = "ask")){
return refuse(validate20, instancePath+path55 + i17, lacking(missing32));
}
else {
const _errs376 = errors;
for(const key33 in data97){
if(!(((key33 === "ask") || (key33 === "name")) || (key33 === "arguments"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs376 === errors){
if(data97.ask !== undefined){
let data143 = data97.ask;
const _errs377 = errors;
if(!isString(data143)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("processes" !== data143){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid79 = _errs377 === errors;
}
else {
var valid79 = true;
}
if(valid79){
if(data97.name !== undefined){
let data144 = data97.name;
const _errs379 = errors;
if(true){
if(isString(data144)){
if(isLonger(data144, 256)){
return refuse(validate20, instancePath+path55 + i17+path22, 50);
}
else {
if(data144.length < 1){
return refuse(validate20, instancePath+path55 + i17+path22, 21);
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path22, 1);
}
}
var valid79 = _errs379 === errors;
}
else {
var valid79 = true;
}
if(valid79){
if(data97.arguments !== undefined){
const _errs381 = errors;
if(typeof data97.arguments !== "boolean"){
return refuse(validate20, instancePath+path55 + i17+"/arguments", 28);
}
var valid79 = _errs381 === errors;
}
else {
var valid79 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "sockets"){
const _errs383 = errors;
if(true){
if(isTable(data97)){
let missing33;
if((data97.ask === undefined) && (missing33 = "ask")){
return refuse(validate20, instancePath+path55 + i17, lacking(missing33));
}
else {
const _errs385 = errors;
for(const key34 in data97){
if(!((key34 === "ask") || (key34 === "port"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs385 === errors){
if(data97.ask !== undefined){
let data146 = data97.ask;
const _errs386 = errors;
if(!isString(data146)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("sockets" !== data146){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid81 = _errs386 === errors;
}
else {
var valid81 = true;
}
if(valid81){
if(data97.port !== undefined){
let data147 = data97.port;
const _errs388 = errors;
if(!(isInteger(data147))){
return refuse(validate20, instancePath+path55 + i17+path57, 3);
}
if(errors === _errs388){
if(isNumber(data147)){
if(data147 > 65535 || isNaN(data147)){
return refuse(validate20, instancePath+path55 + i17+path57, 43);
}
else {
if(data147 < 1 || isNaN(data147)){
return refuse(validate20, instancePath+path55 + i17+path57, 5);
}
}
}
}
var valid81 = _errs388 === errors;
}
else {
var valid81 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "journal"){
const _errs390 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing34;
if((((data97.ask === undefined) && (missing34 = "ask")) || ((data97.unit === undefined) && (missing34 = "unit"))) || ((data97.lines === undefined) && (missing34 = "lines"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing34));
}
else {
const _errs392 = errors;
for(const key35 in data97){
if(!(((((key35 === "ask") || (key35 === "unit")) || (key35 === "lines")) || (key35 === "withinMs")) || (key35 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs392 === errors){
if(data97.ask !== undefined){
let data148 = data97.ask;
const _errs393 = errors;
if(!isString(data148)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("journal" !== data148){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid83 = _errs393 === errors;
}
else {
var valid83 = true;
}
if(valid83){
if(data97.unit !== undefined){
let data149 = data97.unit;
const _errs395 = errors;
if(true){
if(isString(data149)){
if(isLonger(data149, 256)){
return refuse(validate20, instancePath+path55 + i17+path75, 50);
}
else {
if(data149.length < 1){
return refuse(validate20, instancePath+path55 + i17+path75, 21);
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path75, 1);
}
}
var valid83 = _errs395 === errors;
}
else {
var valid83 = true;
}
if(valid83){
if(data97.lines !== undefined){
let data150 = data97.lines;
const _errs397 = errors;
if(!(isInteger(data150))){
return refuse(validate20, instancePath+path55 + i17+path76, 3);
}
if(errors === _errs397){
if(isNumber(data150)){
if(data150 > 1000 || isNaN(data150)){
return refuse(validate20, instancePath+path55 + i17+path76, 54);
}
else {
if(data150 < 1 || isNaN(data150)){
return refuse(validate20, instancePath+path55 + i17+path76, 5);
}
}
}
}
var valid83 = _errs397 === errors;
}
else {
var valid83 = true;
}
if(valid83){
if(data97.withinMs !== undefined){
let data151 = data97.withinMs;
const _errs399 = errors;
if(!(isInteger(data151))){
return refuse(validate20, instancePath+path55 + i17+path77, 3);
}
if(errors === _errs399){
if(isNumber(data151)){
if(data151 > 9007199254740991 || isNaN(data151)){
return refuse(validate20, instancePath+path55 + i17+path77, 4);
}
else {
if(data151 < 1000 || isNaN(data151)){
return refuse(validate20, instancePath+path55 + i17+path77, 16);
}
}
}
}
var valid83 = _errs399 === errors;
}
else {
var valid83 = true;
}
if(valid83){
let data152 = data97.timeoutMs;
const _errs401 = errors;
if(!(isInteger(data152))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs401){
if(isNumber(data152)){
if(data152 > 60000 || isNaN(data152)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data152 < 100 || isNaN(data152)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid83 = _errs401 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "health"){
const _errs403 = errors;
if(true){
if(isTable(data97)){
if(data97.timeoutMs === undefined){
data97.timeoutMs = 5000;
}
let missing35;
if(((data97.ask === undefined) && (missing35 = "ask")) || ((data97.withinMs === undefined) && (missing35 = "withinMs"))){
return refuse(validate20, instancePath+path55 + i17, lacking(missing35));
}
else {
const _errs405 = errors;
for(const key36 in data97){
if(!((((key36 === "ask") || (key36 === "units")) || (key36 === "withinMs")) || (key36 === "timeoutMs"))){
return refuse(validate20, instancePath+path55 + i17, 0);
break;
}
}
if(_errs405 === errors){
if(data97.ask !== undefined){
let data153 = data97.ask;
const _errs406 = errors;
if(!isString(data153)){
return refuse(validate20, instancePath+path55 + i17+path56, 1);
}
if("health" !== data153){
return refuse(validate20, instancePath+path55 + i17+path56, 2);
}
var valid85 = _errs406 === errors;
}
else {
var valid85 = true;
}
if(valid85){
if(data97.units !== undefined){
let data154 = data97.units;
const _errs408 = errors;
if(true){
if(isArray(data154)){
if(data154.length > 256){
return refuse(validate20, instancePath+path55 + i17+path78, 51);
}
else {
var valid86 = true;
const len21 = data154.length;
for(let i21=0; i21<len21; i21++){
let data155 = data154[i21];
const _errs410 = errors;
if(true){
if(isString(data155)){
if(isLonger(data155, 256)){
return refuse(validate20, instancePath+path55 + i17+path79 + i21, 50);
}
else {
if(data155.length < 1){
return refuse(validate20, instancePath+path55 + i17+path79 + i21, 21);
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path79 + i21, 1);
}
}
var valid86 = _errs410 === errors;
if(!valid86){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17+path78, 14);
}
}
var valid85 = _errs408 === errors;
}
else {
var valid85 = true;
}
if(valid85){
if(data97.withinMs !== undefined){
let data156 = data97.withinMs;
const _errs412 = errors;
if(!(isInteger(data156))){
return refuse(validate20, instancePath+path55 + i17+path77, 3);
}
if(errors === _errs412){
if(isNumber(data156)){
if(data156 > 9007199254740991 || isNaN(data156)){
return refuse(validate20, instancePath+path55 + i17+path77, 4);
}
else {
if(data156 < 1 || isNaN(data156)){
return refuse(validate20, instancePath+path55 + i17+path77, 5);
}
}
}
}
var valid85 = _errs412 === errors;
}
else {
var valid85 = true;
}
if(valid85){
let data157 = data97.timeoutMs;
const _errs414 = errors;
if(!(isInteger(data157))){
return refuse(validate20, instancePath+path55 + i17+path58, 3);
}
if(errors === _errs414){
if(isNumber(data157)){
if(data157 > 60000 || isNaN(data157)){
return refuse(validate20, instancePath+path55 + i17+path58, 44);
}
else {
if(data157 < 100 || isNaN(data157)){
return refuse(validate20, instancePath+path55 + i17+path58, 45);
}
}
}
}
var valid85 = _errs414 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 55);
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 56);
}
}
else {
return refuse(validate20, instancePath+path55 + i17, 18);
}
}
var valid49 = _errs246 === errors;
if(!valid49){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path54, 14);
}
}
var valid48 = _errs244 === errors;
}
else {
var valid48 = true;
}
if(valid48){
if(data.sealed !== undefined){
let data158 = data.sealed;
const _errs416 = errors;
if(true){
if(isArray(data158)){
if(data158.length > 200){
return refuse(validate20, instancePath+path20, 23);
}
else {
var valid87 = true;
const len22 = data158.length;
for(let i22=0; i22<len22; i22++){
let data159 = data158[i22];
const _errs418 = errors;
if(true){
if(isTable(data159)){
let missing36;
if((((data159.name === undefined) && (missing36 = "name")) || ((data159.version === undefined) && (missing36 = "version"))) || ((data159.box === undefined) && (missing36 = "box"))){
return refuse(validate20, instancePath+path21 + i22, lacking(missing36));
}
else {
const _errs420 = errors;
for(const key37 in data159){
if(!(((key37 === "name") || (key37 === "version")) || (key37 === "box"))){
return refuse(validate20, instancePath+path21 + i22, 0);
break;
}
}
if(_errs420 === errors){
if(data159.name !== undefined){
let data160 = data159.name;
const _errs421 = errors;
if(true){
if(isString(data160)){
if(!pattern13.test(data160)){
return refuse(validate20, instancePath+path21 + i22+path22, 24);
}
else {
if(isLonger(data160, 200)){
return refuse(validate20, instancePath+path21 + i22+path22, 25);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i22+path22, 1);
}
}
var valid88 = _errs421 === errors;
}
else {
var valid88 = true;
}
if(valid88){
if(data159.version !== undefined){
let data161 = data159.version;
const _errs423 = errors;
if(!(isInteger(data161))){
return refuse(validate20, instancePath+path21 + i22+path23, 3);
}
if(errors === _errs423){
if(isNumber(data161)){
if(data161 > 9007199254740991 || isNaN(data161)){
return refuse(validate20, instancePath+path21 + i22+path23, 4);
}
else {
if(data161 < 1 || isNaN(data161)){
return refuse(validate20, instancePath+path21 + i22+path23, 5);
}
}
}
}
var valid88 = _errs423 === errors;
}
else {
var valid88 = true;
}
if(valid88){
if(data159.box !== undefined){
let data162 = data159.box;
const _errs425 = errors;
if(true){
if(errors === _errs425){
if(isString(data162)){
if(!pattern14.test(data162)){
return refuse(validate20, instancePath+path21 + i22+path24, 26);
}
else {
if(isLonger(data162, 65536)){
return refuse(validate20, instancePath+path21 + i22+path24, 27);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i22+path24, 1);
}
}
}
var valid88 = _errs425 === errors;
}
else {
var valid88 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path21 + i22, 18);
}
}
var valid87 = _errs418 === errors;
if(!valid87){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path20, 14);
}
}
var valid48 = _errs416 === errors;
}
else {
var valid48 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "command"){
const _errs427 = errors;
if(true){
if(isTable(data)){
let missing37;
if((((((data.type === undefined) && (missing37 = "type")) || ((data.command === undefined) && (missing37 = "command"))) || ((data.argv === undefined) && (missing37 = "argv"))) || ((data.tty === undefined) && (missing37 = "tty"))) || ((data.timeoutMs === undefined) && (missing37 = "timeoutMs"))){
return refuse(validate20, instancePath, lacking(missing37));
}
else {
const _errs429 = errors;
for(const key38 in data){
if(!(((((((key38 === "type") || (key38 === "command")) || (key38 === "argv")) || (key38 === "tty")) || (key38 === "timeoutMs")) || (key38 === "interactive")) || (key38 === "window"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs429 === errors){
if(data.type !== undefined){
let data163 = data.type;
const _errs430 = errors;
if(!isString(data163)){
return refuse(validate20, instancePath+path0, 1);
}
if("command" !== data163){
return refuse(validate20, instancePath+path0, 2);
}
var valid90 = _errs430 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data.command !== undefined){
let data164 = data.command;
const _errs432 = errors;
if(true){
if(isString(data164)){
if(isLonger(data164, 64)){
return refuse(validate20, instancePath+path80, 20);
}
else {
if(data164.length < 1){
return refuse(validate20, instancePath+path80, 21);
}
}
}
else {
return refuse(validate20, instancePath+path80, 1);
}
}
var valid90 = _errs432 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data.argv !== undefined){
let data165 = data.argv;
const _errs434 = errors;
if(true){
if(isArray(data165)){
if(data165.length > 256){
return refuse(validate20, instancePath+path67, 51);
}
else {
if(data165.length < 1){
return refuse(validate20, instancePath+path67, 41);
}
else {
var valid91 = true;
const len23 = data165.length;
for(let i23=0; i23<len23; i23++){
let data166 = data165[i23];
const _errs436 = errors;
if(true){
if(isString(data166)){
if(isLonger(data166, 65536)){
return refuse(validate20, instancePath+path68 + i23, 27);
}
}
else {
return refuse(validate20, instancePath+path68 + i23, 1);
}
}
var valid91 = _errs436 === errors;
if(!valid91){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path67, 14);
}
}
var valid90 = _errs434 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data.tty !== undefined){
const _errs438 = errors;
if(typeof data.tty !== "boolean"){
return refuse(validate20, instancePath+path81, 28);
}
var valid90 = _errs438 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data.timeoutMs !== undefined){
let data168 = data.timeoutMs;
const _errs440 = errors;
if(!(isInteger(data168))){
return refuse(validate20, instancePath+path58, 3);
}
if(errors === _errs440){
if(isNumber(data168)){
if(data168 > 86400000 || isNaN(data168)){
return refuse(validate20, instancePath+path58, 57);
}
else {
if(data168 < 1000 || isNaN(data168)){
return refuse(validate20, instancePath+path58, 16);
}
}
}
}
var valid90 = _errs440 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data.interactive !== undefined){
let data169 = data.interactive;
const _errs442 = errors;
if(true){
if(isTable(data169)){
let missing38;
if(((data169.columns === undefined) && (missing38 = "columns")) || ((data169.rows === undefined) && (missing38 = "rows"))){
return refuse(validate20, instancePath+path82, lacking(missing38));
}
else {
const _errs444 = errors;
for(const key39 in data169){
if(!((key39 === "columns") || (key39 === "rows"))){
return refuse(validate20, instancePath+path82, 0);
break;
}
}
if(_errs444 === errors){
if(data169.columns !== undefined){
let data170 = data169.columns;
const _errs445 = errors;
if(!(isInteger(data170))){
return refuse(validate20, instancePath+path83, 3);
}
if(errors === _errs445){
if(isNumber(data170)){
if(data170 > 1000 || isNaN(data170)){
return refuse(validate20, instancePath+path83, 54);
}
else {
if(data170 < 1 || isNaN(data170)){
return refuse(validate20, instancePath+path83, 5);
}
}
}
}
var valid92 = _errs445 === errors;
}
else {
var valid92 = true;
}
if(valid92){
if(data169.rows !== undefined){
let data171 = data169.rows;
const _errs447 = errors;
if(!(isInteger(data171))){
return refuse(validate20, instancePath+path84, 3);
}
if(errors === _errs447){
if(isNumber(data171)){
if(data171 > 1000 || isNaN(data171)){
return refuse(validate20, instancePath+path84, 54);
}
else {
if(data171 < 1 || isNaN(data171)){
return refuse(validate20, instancePath+path84, 5);
}
}
}
}
var valid92 = _errs447 === errors;
}
else {
var valid92 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path82, 18);
}
}
var valid90 = _errs442 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data.window !== undefined){
let data172 = data.window;
const _errs449 = errors;
if(!(isInteger(data172))){
return refuse(validate20, instancePath+path85, 3);
}
if(errors === _errs449){
if(isNumber(data172)){
if(data172 > 9007199254740991 || isNaN(data172)){
return refuse(validate20, instancePath+path85, 4);
}
else {
if(data172 < 1 || isNaN(data172)){
return refuse(validate20, instancePath+path85, 5);
}
}
}
}
var valid90 = _errs449 === errors;
}
else {
var valid90 = true;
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
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "outputRead"){
const _errs451 = errors;
if(true){
if(isTable(data)){
let missing39;
if(((((data.type === undefined) && (missing39 = "type")) || ((data.command === undefined) && (missing39 = "command"))) || ((data.stream === undefined) && (missing39 = "stream"))) || ((data.bytes === undefined) && (missing39 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing39));
}
else {
const _errs453 = errors;
for(const key40 in data){
if(!((((key40 === "type") || (key40 === "command")) || (key40 === "stream")) || (key40 === "bytes"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs453 === errors){
if(data.type !== undefined){
let data173 = data.type;
const _errs454 = errors;
if(!isString(data173)){
return refuse(validate20, instancePath+path0, 1);
}
if("outputRead" !== data173){
return refuse(validate20, instancePath+path0, 2);
}
var valid94 = _errs454 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.command !== undefined){
let data174 = data.command;
const _errs456 = errors;
if(true){
if(isString(data174)){
if(isLonger(data174, 64)){
return refuse(validate20, instancePath+path80, 20);
}
else {
if(data174.length < 1){
return refuse(validate20, instancePath+path80, 21);
}
}
}
else {
return refuse(validate20, instancePath+path80, 1);
}
}
var valid94 = _errs456 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.stream !== undefined){
let data175 = data.stream;
const _errs458 = errors;
if(!isString(data175)){
return refuse(validate20, instancePath+path86, 1);
}
if(!(((data175 === "stdout") || (data175 === "stderr")) || (data175 === "terminal"))){
return refuse(validate20, instancePath+path86, 49);
}
var valid94 = _errs458 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.bytes !== undefined){
let data176 = data.bytes;
const _errs460 = errors;
if(!(isInteger(data176))){
return refuse(validate20, instancePath+path87, 3);
}
if(errors === _errs460){
if(isNumber(data176)){
if(data176 > 9007199254740991 || isNaN(data176)){
return refuse(validate20, instancePath+path87, 4);
}
else {
if(data176 < 0 || isNaN(data176)){
return refuse(validate20, instancePath+path87, 7);
}
}
}
}
var valid94 = _errs460 === errors;
}
else {
var valid94 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "type"){
const _errs462 = errors;
if(true){
if(isTable(data)){
let missing40;
if(((((data.type === undefined) && (missing40 = "type")) || ((data.command === undefined) && (missing40 = "command"))) || ((data.at === undefined) && (missing40 = "at"))) || ((data.bytes === undefined) && (missing40 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing40));
}
else {
const _errs464 = errors;
for(const key41 in data){
if(!(((((key41 === "type") || (key41 === "command")) || (key41 === "at")) || (key41 === "bytes")) || (key41 === "last"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs464 === errors){
if(data.type !== undefined){
let data177 = data.type;
const _errs465 = errors;
if(!isString(data177)){
return refuse(validate20, instancePath+path0, 1);
}
if("type" !== data177){
return refuse(validate20, instancePath+path0, 2);
}
var valid96 = _errs465 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data.command !== undefined){
let data178 = data.command;
const _errs467 = errors;
if(true){
if(isString(data178)){
if(isLonger(data178, 64)){
return refuse(validate20, instancePath+path80, 20);
}
else {
if(data178.length < 1){
return refuse(validate20, instancePath+path80, 21);
}
}
}
else {
return refuse(validate20, instancePath+path80, 1);
}
}
var valid96 = _errs467 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data.at !== undefined){
let data179 = data.at;
const _errs469 = errors;
if(!(isInteger(data179))){
return refuse(validate20, instancePath+path88, 3);
}
if(errors === _errs469){
if(isNumber(data179)){
if(data179 > 9007199254740991 || isNaN(data179)){
return refuse(validate20, instancePath+path88, 4);
}
else {
if(data179 < 0 || isNaN(data179)){
return refuse(validate20, instancePath+path88, 7);
}
}
}
}
var valid96 = _errs469 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data.bytes !== undefined){
let data180 = data.bytes;
const _errs471 = errors;
if(true){
if(errors === _errs471){
if(isString(data180)){
if(!pattern14.test(data180)){
return refuse(validate20, instancePath+path87, 26);
}
else {
if(isLonger(data180, 21848)){
return refuse(validate20, instancePath+path87, 58);
}
}
}
else {
return refuse(validate20, instancePath+path87, 1);
}
}
}
var valid96 = _errs471 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data.last !== undefined){
let data181 = data.last;
const _errs473 = errors;
if(typeof data181 !== "boolean"){
return refuse(validate20, instancePath+path89, 28);
}
if(true !== data181){
return refuse(validate20, instancePath+path89, 2);
}
var valid96 = _errs473 === errors;
}
else {
var valid96 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "resize"){
const _errs475 = errors;
if(true){
if(isTable(data)){
let missing41;
if((((data.type === undefined) && (missing41 = "type")) || ((data.command === undefined) && (missing41 = "command"))) || ((data.size === undefined) && (missing41 = "size"))){
return refuse(validate20, instancePath, lacking(missing41));
}
else {
const _errs477 = errors;
for(const key42 in data){
if(!(((key42 === "type") || (key42 === "command")) || (key42 === "size"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs477 === errors){
if(data.type !== undefined){
let data182 = data.type;
const _errs478 = errors;
if(!isString(data182)){
return refuse(validate20, instancePath+path0, 1);
}
if("resize" !== data182){
return refuse(validate20, instancePath+path0, 2);
}
var valid98 = _errs478 === errors;
}
else {
var valid98 = true;
}
if(valid98){
if(data.command !== undefined){
let data183 = data.command;
const _errs480 = errors;
if(true){
if(isString(data183)){
if(isLonger(data183, 64)){
return refuse(validate20, instancePath+path80, 20);
}
else {
if(data183.length < 1){
return refuse(validate20, instancePath+path80, 21);
}
}
}
else {
return refuse(validate20, instancePath+path80, 1);
}
}
var valid98 = _errs480 === errors;
}
else {
var valid98 = true;
}
if(valid98){
if(data.size !== undefined){
let data184 = data.size;
const _errs482 = errors;
if(true){
if(isTable(data184)){
let missing42;
if(((data184.columns === undefined) && (missing42 = "columns")) || ((data184.rows === undefined) && (missing42 = "rows"))){
return refuse(validate20, instancePath+path90, lacking(missing42));
}
else {
const _errs484 = errors;
for(const key43 in data184){
if(!((key43 === "columns") || (key43 === "rows"))){
return refuse(validate20, instancePath+path90, 0);
break;
}
}
if(_errs484 === errors){
if(data184.columns !== undefined){
let data185 = data184.columns;
const _errs485 = errors;
if(!(isInteger(data185))){
return refuse(validate20, instancePath+path91, 3);
}
if(errors === _errs485){
if(isNumber(data185)){
if(data185 > 1000 || isNaN(data185)){
return refuse(validate20, instancePath+path91, 54);
}
else {
if(data185 < 1 || isNaN(data185)){
return refuse(validate20, instancePath+path91, 5);
}
}
}
}
var valid99 = _errs485 === errors;
}
else {
var valid99 = true;
}
if(valid99){
if(data184.rows !== undefined){
let data186 = data184.rows;
const _errs487 = errors;
if(!(isInteger(data186))){
return refuse(validate20, instancePath+path92, 3);
}
if(errors === _errs487){
if(isNumber(data186)){
if(data186 > 1000 || isNaN(data186)){
return refuse(validate20, instancePath+path92, 54);
}
else {
if(data186 < 1 || isNaN(data186)){
return refuse(validate20, instancePath+path92, 5);
}
}
}
}
var valid99 = _errs487 === errors;
}
else {
var valid99 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path90, 18);
}
}
var valid98 = _errs482 === errors;
}
else {
var valid98 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "hangUp"){
const _errs489 = errors;
if(true){
if(isTable(data)){
let missing43;
if(((data.type === undefined) && (missing43 = "type")) || ((data.command === undefined) && (missing43 = "command"))){
return refuse(validate20, instancePath, lacking(missing43));
}
else {
const _errs491 = errors;
for(const key44 in data){
if(!((key44 === "type") || (key44 === "command"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs491 === errors){
if(data.type !== undefined){
let data187 = data.type;
const _errs492 = errors;
if(!isString(data187)){
return refuse(validate20, instancePath+path0, 1);
}
if("hangUp" !== data187){
return refuse(validate20, instancePath+path0, 2);
}
var valid101 = _errs492 === errors;
}
else {
var valid101 = true;
}
if(valid101){
if(data.command !== undefined){
let data188 = data.command;
const _errs494 = errors;
if(true){
if(isString(data188)){
if(isLonger(data188, 64)){
return refuse(validate20, instancePath+path80, 20);
}
else {
if(data188.length < 1){
return refuse(validate20, instancePath+path80, 21);
}
}
}
else {
return refuse(validate20, instancePath+path80, 1);
}
}
var valid101 = _errs494 === errors;
}
else {
var valid101 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "exchange"){
const _errs496 = errors;
if(true){
if(isTable(data)){
let missing44;
if((((((data.type === undefined) && (missing44 = "type")) || ((data.id === undefined) && (missing44 = "id"))) || ((data.worker === undefined) && (missing44 = "worker"))) || ((data.body === undefined) && (missing44 = "body"))) || ((data.start === undefined) && (missing44 = "start"))){
return refuse(validate20, instancePath, lacking(missing44));
}
else {
const _errs498 = errors;
for(const key45 in data){
if(!(((((key45 === "type") || (key45 === "id")) || (key45 === "worker")) || (key45 === "body")) || (key45 === "start"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs498 === errors){
if(data.type !== undefined){
let data189 = data.type;
const _errs499 = errors;
if(!isString(data189)){
return refuse(validate20, instancePath+path0, 1);
}
if("exchange" !== data189){
return refuse(validate20, instancePath+path0, 2);
}
var valid103 = _errs499 === errors;
}
else {
var valid103 = true;
}
if(valid103){
if(data.id !== undefined){
let data190 = data.id;
const _errs501 = errors;
if(true){
if(isString(data190)){
if(isLonger(data190, 64)){
return refuse(validate20, instancePath+path17, 20);
}
else {
if(data190.length < 1){
return refuse(validate20, instancePath+path17, 21);
}
}
}
else {
return refuse(validate20, instancePath+path17, 1);
}
}
var valid103 = _errs501 === errors;
}
else {
var valid103 = true;
}
if(valid103){
if(data.worker !== undefined){
let data191 = data.worker;
const _errs503 = errors;
if(true){
if(isString(data191)){
if(!pattern30.test(data191)){
return refuse(validate20, instancePath+path93, 59);
}
}
else {
return refuse(validate20, instancePath+path93, 1);
}
}
var valid103 = _errs503 === errors;
}
else {
var valid103 = true;
}
if(valid103){
if(data.body !== undefined){
const _errs505 = errors;
if(typeof data.body !== "string"){
return refuse(validate20, instancePath+"/body", 1);
}
var valid103 = _errs505 === errors;
}
else {
var valid103 = true;
}
if(valid103){
if(data.start !== undefined){
const _errs507 = errors;
if(typeof data.start !== "boolean"){
return refuse(validate20, instancePath+path49, 28);
}
var valid103 = _errs507 === errors;
}
else {
var valid103 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "gather"){
const _errs509 = errors;
if(true){
if(isTable(data)){
let missing45;
if((data.type === undefined) && (missing45 = "type")){
return refuse(validate20, instancePath, lacking(missing45));
}
else {
const _errs511 = errors;
for(const key46 in data){
if(!(key46 === "type")){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs511 === errors){
if(data.type !== undefined){
let data194 = data.type;
if(!isString(data194)){
return refuse(validate20, instancePath+path0, 1);
}
if("gather" !== data194){
return refuse(validate20, instancePath+path0, 2);
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "outputHeld"){
const _errs514 = errors;
if(true){
if(isTable(data)){
let missing46;
if(((((data.type === undefined) && (missing46 = "type")) || ((data.of === undefined) && (missing46 = "of"))) || ((data.stream === undefined) && (missing46 = "stream"))) || ((data.bytes === undefined) && (missing46 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing46));
}
else {
const _errs516 = errors;
for(const key47 in data){
if(!((((key47 === "type") || (key47 === "of")) || (key47 === "stream")) || (key47 === "bytes"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs516 === errors){
if(data.type !== undefined){
let data195 = data.type;
const _errs517 = errors;
if(!isString(data195)){
return refuse(validate20, instancePath+path0, 1);
}
if("outputHeld" !== data195){
return refuse(validate20, instancePath+path0, 2);
}
var valid107 = _errs517 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.of !== undefined){
let data196 = data.of;
const _errs519 = errors;
if(true){
if(isString(data196)){
if(isLonger(data196, 400)){
return refuse(validate20, instancePath+path94, 60);
}
else {
if(data196.length < 1){
return refuse(validate20, instancePath+path94, 21);
}
}
}
else {
return refuse(validate20, instancePath+path94, 1);
}
}
var valid107 = _errs519 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.stream !== undefined){
let data197 = data.stream;
const _errs521 = errors;
if(!isString(data197)){
return refuse(validate20, instancePath+path86, 1);
}
if(!(((data197 === "stdout") || (data197 === "stderr")) || (data197 === "terminal"))){
return refuse(validate20, instancePath+path86, 49);
}
var valid107 = _errs521 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.bytes !== undefined){
let data198 = data.bytes;
const _errs523 = errors;
if(!(isInteger(data198))){
return refuse(validate20, instancePath+path87, 3);
}
if(errors === _errs523){
if(isNumber(data198)){
if(data198 > 9007199254740991 || isNaN(data198)){
return refuse(validate20, instancePath+path87, 4);
}
else {
if(data198 < 0 || isNaN(data198)){
return refuse(validate20, instancePath+path87, 7);
}
}
}
}
var valid107 = _errs523 === errors;
}
else {
var valid107 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "certificate"){
const _errs525 = errors;
if(true){
if(isTable(data)){
let missing47;
if(((data.type === undefined) && (missing47 = "type")) || ((data.certificate === undefined) && (missing47 = "certificate"))){
return refuse(validate20, instancePath, lacking(missing47));
}
else {
const _errs527 = errors;
for(const key48 in data){
if(!((key48 === "type") || (key48 === "certificate"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs527 === errors){
if(data.type !== undefined){
let data199 = data.type;
const _errs528 = errors;
if(!isString(data199)){
return refuse(validate20, instancePath+path0, 1);
}
if("certificate" !== data199){
return refuse(validate20, instancePath+path0, 2);
}
var valid109 = _errs528 === errors;
}
else {
var valid109 = true;
}
if(valid109){
if(data.certificate !== undefined){
let data200 = data.certificate;
const _errs530 = errors;
if(true){
if(isString(data200)){
if(isLonger(data200, 8192)){
return refuse(validate20, instancePath+path95, 61);
}
}
else {
return refuse(validate20, instancePath+path95, 1);
}
}
var valid109 = _errs530 === errors;
}
else {
var valid109 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "packs"){
const _errs532 = errors;
if(true){
if(isTable(data)){
let missing48;
if(((((data.type === undefined) && (missing48 = "type")) || ((data.admitted === undefined) && (missing48 = "admitted"))) || ((data.signature === undefined) && (missing48 = "signature"))) || ((data.certificate === undefined) && (missing48 = "certificate"))){
return refuse(validate20, instancePath, lacking(missing48));
}
else {
const _errs534 = errors;
for(const key49 in data){
if(!((((key49 === "type") || (key49 === "admitted")) || (key49 === "signature")) || (key49 === "certificate"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs534 === errors){
if(data.type !== undefined){
let data201 = data.type;
const _errs535 = errors;
if(!isString(data201)){
return refuse(validate20, instancePath+path0, 1);
}
if("packs" !== data201){
return refuse(validate20, instancePath+path0, 2);
}
var valid111 = _errs535 === errors;
}
else {
var valid111 = true;
}
if(valid111){
if(data.admitted !== undefined){
let data202 = data.admitted;
const _errs537 = errors;
if(true){
if(isString(data202)){
if(isLonger(data202, 32768)){
return refuse(validate20, instancePath+path96, 19);
}
}
else {
return refuse(validate20, instancePath+path96, 1);
}
}
var valid111 = _errs537 === errors;
}
else {
var valid111 = true;
}
if(valid111){
if(data.signature !== undefined){
let data203 = data.signature;
const _errs539 = errors;
if(true){
if(isString(data203)){
if(isLonger(data203, 256)){
return refuse(validate20, instancePath+path97, 50);
}
}
else {
return refuse(validate20, instancePath+path97, 1);
}
}
var valid111 = _errs539 === errors;
}
else {
var valid111 = true;
}
if(valid111){
if(data.certificate !== undefined){
let data204 = data.certificate;
const _errs541 = errors;
if(true){
if(isString(data204)){
if(isLonger(data204, 8192)){
return refuse(validate20, instancePath+path95, 61);
}
}
else {
return refuse(validate20, instancePath+path95, 1);
}
}
var valid111 = _errs541 === errors;
}
else {
var valid111 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "addresses"){
const _errs543 = errors;
if(true){
if(isTable(data)){
let missing49;
if((((data.type === undefined) && (missing49 = "type")) || ((data.addresses === undefined) && (missing49 = "addresses"))) || ((data.standbys === undefined) && (missing49 = "standbys"))){
return refuse(validate20, instancePath, lacking(missing49));
}
else {
const _errs545 = errors;
for(const key50 in data){
if(!(((key50 === "type") || (key50 === "addresses")) || (key50 === "standbys"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs545 === errors){
if(data.type !== undefined){
let data205 = data.type;
const _errs546 = errors;
if(!isString(data205)){
return refuse(validate20, instancePath+path0, 1);
}
if("addresses" !== data205){
return refuse(validate20, instancePath+path0, 2);
}
var valid113 = _errs546 === errors;
}
else {
var valid113 = true;
}
if(valid113){
if(data.addresses !== undefined){
let data206 = data.addresses;
const _errs548 = errors;
if(true){
if(isArray(data206)){
if(data206.length > 8){
return refuse(validate20, instancePath+path9, 11);
}
else {
var valid114 = true;
const len24 = data206.length;
for(let i24=0; i24<len24; i24++){
let data207 = data206[i24];
const _errs550 = errors;
if(true){
if(isString(data207)){
if(!pattern9.test(data207)){
return refuse(validate20, instancePath+path10 + i24, 12);
}
else {
if(isLonger(data207, 300)){
return refuse(validate20, instancePath+path10 + i24, 13);
}
}
}
else {
return refuse(validate20, instancePath+path10 + i24, 1);
}
}
var valid114 = _errs550 === errors;
if(!valid114){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path9, 14);
}
}
var valid113 = _errs548 === errors;
}
else {
var valid113 = true;
}
if(valid113){
if(data.standbys !== undefined){
let data208 = data.standbys;
const _errs552 = errors;
if(true){
if(isArray(data208)){
if(data208.length > 8){
return refuse(validate20, instancePath+path11, 11);
}
else {
var valid115 = true;
const len25 = data208.length;
for(let i25=0; i25<len25; i25++){
let data209 = data208[i25];
const _errs554 = errors;
if(true){
if(isString(data209)){
if(!pattern9.test(data209)){
return refuse(validate20, instancePath+path12 + i25, 12);
}
else {
if(isLonger(data209, 300)){
return refuse(validate20, instancePath+path12 + i25, 13);
}
}
}
else {
return refuse(validate20, instancePath+path12 + i25, 1);
}
}
var valid115 = _errs554 === errors;
if(!valid115){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path11, 14);
}
}
var valid113 = _errs552 === errors;
}
else {
var valid113 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "restart"){
const _errs556 = errors;
if(true){
if(isTable(data)){
let missing50;
if((data.type === undefined) && (missing50 = "type")){
return refuse(validate20, instancePath, lacking(missing50));
}
else {
const _errs558 = errors;
for(const key51 in data){
if(!(key51 === "type")){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs558 === errors){
if(data.type !== undefined){
let data210 = data.type;
if(!isString(data210)){
return refuse(validate20, instancePath+path0, 1);
}
if("restart" !== data210){
return refuse(validate20, instancePath+path0, 2);
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "goAway"){
const _errs561 = errors;
if(true){
if(isTable(data)){
let missing51;
if(((data.type === undefined) && (missing51 = "type")) || ((data.spreadMs === undefined) && (missing51 = "spreadMs"))){
return refuse(validate20, instancePath, lacking(missing51));
}
else {
const _errs563 = errors;
for(const key52 in data){
if(!((key52 === "type") || (key52 === "spreadMs"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs563 === errors){
if(data.type !== undefined){
let data211 = data.type;
const _errs564 = errors;
if(!isString(data211)){
return refuse(validate20, instancePath+path0, 1);
}
if("goAway" !== data211){
return refuse(validate20, instancePath+path0, 2);
}
var valid119 = _errs564 === errors;
}
else {
var valid119 = true;
}
if(valid119){
if(data.spreadMs !== undefined){
let data212 = data.spreadMs;
const _errs566 = errors;
if(!(isInteger(data212))){
return refuse(validate20, instancePath+path14, 3);
}
if(errors === _errs566){
if(isNumber(data212)){
if(data212 > 600000 || isNaN(data212)){
return refuse(validate20, instancePath+path14, 15);
}
else {
if(data212 < 0 || isNaN(data212)){
return refuse(validate20, instancePath+path14, 7);
}
}
}
}
var valid119 = _errs566 === errors;
}
else {
var valid119 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
if(props0 !== true){
props0 = true;
}
}
else {
return refuse(validate20, instancePath, 62);
}
}
else {
return refuse(validate20, instancePath, 63);
}
}
else {
return refuse(validate20, instancePath, 18);
}
}
validate20.errors = vErrors;
return errors === 0;
}

export const catalog = validate21;
const schema32 = {"properties":{"resources":{"items":{"properties":{"kind":0,"key":0,"params":0,"remove":0,"parallel":0,"onlyIf":0,"guardWrites":0,"pack":0,"source":0}}}}};
const pattern35 = new RegExp("^[0-9a-z-]{4,40}$", "u");
const pattern36 = new RegExp("^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}$", "u");
const schema33 = {};
const wrapper0 = {validate: validate22};

function validate22(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
const _errs0 = errors;
let valid0 = false;
const _errs1 = errors;
if(!isString(data)){
vErrors = noted(vErrors, instancePath, 1);
errors++;
}
var _valid0 = _errs1 === errors;
valid0 = valid0 || _valid0;
const _errs3 = errors;
if(!(isNumber(data))){
vErrors = noted(vErrors, instancePath, 17);
errors++;
}
var _valid0 = _errs3 === errors;
valid0 = valid0 || _valid0;
const _errs5 = errors;
if(typeof data !== "boolean"){
vErrors = noted(vErrors, instancePath, 28);
errors++;
}
var _valid0 = _errs5 === errors;
valid0 = valid0 || _valid0;
const _errs7 = errors;
if(data !== null){
vErrors = noted(vErrors, instancePath, 9);
errors++;
}
var _valid0 = _errs7 === errors;
valid0 = valid0 || _valid0;
const _errs9 = errors;
if(true){
if(isArray(data)){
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
vErrors = noted(vErrors, instancePath, 14);
errors++;
}
}
var _valid0 = _errs9 === errors;
valid0 = valid0 || _valid0;
if(_valid0){
var items1 = true;
}
const _errs12 = errors;
if(true){
if(isTable(data)){
for(const key0 in data){
const _errs14 = errors;
if(!isString(key0)){
vErrors = noted(vErrors, instancePath, 1);
errors++;
}
var valid2 = _errs14 === errors;
if(!valid2){
vErrors = noted(vErrors, instancePath, 64);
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
vErrors = noted(vErrors, instancePath, 18);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid0 = valid0 || _valid0;
if(_valid0){
var props2 = true;
}
if(!valid0){
vErrors = noted(vErrors, instancePath, 10);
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
return refuse(validate21, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.schema !== undefined){
let data0 = data.schema;
const _errs2 = errors;
if(!isString(data0)){
return refuse(validate21, instancePath+path98, 1);
}
if("rolecall/catalog/1" !== data0){
return refuse(validate21, instancePath+path98, 2);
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
if(true){
if(isString(data1)){
if(!pattern11.test(data1)){
return refuse(validate21, instancePath+path18, 22);
}
}
else {
return refuse(validate21, instancePath+path18, 1);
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
if(true){
if(isArray(data2)){
if(data2.length > 8){
return refuse(validate21, instancePath+path99, 11);
}
else {
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(true){
if(isString(data3)){
if(!pattern11.test(data3)){
return refuse(validate21, instancePath+path100 + i0, 22);
}
}
else {
return refuse(validate21, instancePath+path100 + i0, 1);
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
return refuse(validate21, instancePath+path99, 14);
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
if(true){
if(isString(data4)){
if(!pattern35.test(data4)){
vErrors = noted(vErrors, instancePath+path101, 65);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path101, 1);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid2 = valid2 || _valid0;
const _errs14 = errors;
if(data4 !== null){
vErrors = noted(vErrors, instancePath+path101, 9);
errors++;
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
vErrors = noted(vErrors, instancePath+path101, 10);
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
if(true){
if(isArray(data5)){
if(data5.length > 20000){
return refuse(validate21, instancePath+path102, 66);
}
else {
var valid3 = true;
const len1 = data5.length;
for(let i1=0; i1<len1; i1++){
let data6 = data5[i1];
const _errs18 = errors;
if(true){
if(isTable(data6)){
let missing1;
if(((((data6.kind === undefined) && (missing1 = "kind")) || ((data6.key === undefined) && (missing1 = "key"))) || ((data6.params === undefined) && (missing1 = "params"))) || ((data6.source === undefined) && (missing1 = "source"))){
return refuse(validate21, instancePath+path103 + i1, lacking(missing1));
}
else {
const _errs20 = errors;
for(const key1 in data6){
if(!(func1.call(schema32.properties.resources.items.properties, key1))){
return refuse(validate21, instancePath+path103 + i1, 0);
break;
}
}
if(_errs20 === errors){
if(data6.kind !== undefined){
let data7 = data6.kind;
const _errs21 = errors;
if(true){
if(isString(data7)){
if(!pattern36.test(data7)){
return refuse(validate21, instancePath+path103 + i1+path104, 67);
}
}
else {
return refuse(validate21, instancePath+path103 + i1+path104, 1);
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
if(true){
if(isString(data8)){
if(isLonger(data8, 4096)){
return refuse(validate21, instancePath+path103 + i1+path105, 33);
}
else {
if(data8.length < 1){
return refuse(validate21, instancePath+path103 + i1+path105, 21);
}
}
}
else {
return refuse(validate21, instancePath+path103 + i1+path105, 1);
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
if(true){
if(isTable(data9)){
for(const key2 in data9){
const _errs27 = errors;
if(true){
if(isString(key2)){
if(isLonger(key2, 4096)){
vErrors = noted(vErrors, instancePath+path103 + i1+path106, 33);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path103 + i1+path106, 1);
errors++;
}
}
var valid5 = _errs27 === errors;
if(!valid5){
vErrors = noted(vErrors, instancePath+path103 + i1+path106, 64);
errors++;
validate21.errors = vErrors;
return false;
break;
}
}
if(valid5){
for(const key3 in data9){
const _errs30 = errors;
if(!(validate22(data9[key3], {instancePath:instancePath+path103 + i1+"/params/" + key3.replace(/[~/]/g, escaped)}))){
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
return refuse(validate21, instancePath+path103 + i1+path106, 18);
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
if(!isString(data11)){
return refuse(validate21, instancePath+path103 + i1+path107, 1);
}
if(!(((data11 === "always") || (data11 === "keep")) || (data11 === "made"))){
return refuse(validate21, instancePath+path103 + i1+path107, 49);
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
if(!isString(data12)){
return refuse(validate21, instancePath+path103 + i1+path108, 1);
}
if(!((data12 === "first") || (data12 === "next"))){
return refuse(validate21, instancePath+path103 + i1+path108, 49);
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
if(true){
if(isArray(data13)){
if(data13.length > 64){
return refuse(validate21, instancePath+path103 + i1+path109, 40);
}
else {
if(data13.length < 1){
return refuse(validate21, instancePath+path103 + i1+path109, 41);
}
else {
var valid7 = true;
const len2 = data13.length;
for(let i2=0; i2<len2; i2++){
let data14 = data13[i2];
const _errs37 = errors;
if(true){
if(isString(data14)){
if(isLonger(data14, 65536)){
return refuse(validate21, instancePath+path103 + i1+path110 + i2, 27);
}
else {
if(data14.length < 1){
return refuse(validate21, instancePath+path103 + i1+path110 + i2, 21);
}
}
}
else {
return refuse(validate21, instancePath+path103 + i1+path110 + i2, 1);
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
return refuse(validate21, instancePath+path103 + i1+path109, 14);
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
return refuse(validate21, instancePath+path103 + i1+path111, 28);
}
if(true !== data15){
return refuse(validate21, instancePath+path103 + i1+path111, 2);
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
if(true){
if(isString(data16)){
if(!pattern5.test(data16)){
return refuse(validate21, instancePath+path103 + i1+path112, 8);
}
}
else {
return refuse(validate21, instancePath+path103 + i1+path112, 1);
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
if(true){
if(isTable(data17)){
let missing2;
if((((data17.file === undefined) && (missing2 = "file")) || ((data17.line === undefined) && (missing2 = "line"))) || ((data17.column === undefined) && (missing2 = "column"))){
return refuse(validate21, instancePath+path103 + i1+path113, lacking(missing2));
}
else {
const _errs45 = errors;
for(const key4 in data17){
if(!(((key4 === "file") || (key4 === "line")) || (key4 === "column"))){
return refuse(validate21, instancePath+path103 + i1+path113, 0);
break;
}
}
if(_errs45 === errors){
if(data17.file !== undefined){
let data18 = data17.file;
const _errs46 = errors;
if(true){
if(isString(data18)){
if(isLonger(data18, 4096)){
return refuse(validate21, instancePath+path103 + i1+path114, 33);
}
}
else {
return refuse(validate21, instancePath+path103 + i1+path114, 1);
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
if(!(isInteger(data19))){
return refuse(validate21, instancePath+path103 + i1+path115, 3);
}
if(errors === _errs48){
if(isNumber(data19)){
if(data19 > 9007199254740991 || isNaN(data19)){
return refuse(validate21, instancePath+path103 + i1+path115, 4);
}
else {
if(data19 < 1 || isNaN(data19)){
return refuse(validate21, instancePath+path103 + i1+path115, 5);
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
if(!(isInteger(data20))){
return refuse(validate21, instancePath+path103 + i1+path116, 3);
}
if(errors === _errs50){
if(isNumber(data20)){
if(data20 > 9007199254740991 || isNaN(data20)){
return refuse(validate21, instancePath+path103 + i1+path116, 4);
}
else {
if(data20 < 1 || isNaN(data20)){
return refuse(validate21, instancePath+path103 + i1+path116, 5);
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
return refuse(validate21, instancePath+path103 + i1+path113, 18);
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
return refuse(validate21, instancePath+path103 + i1, 18);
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
return refuse(validate21, instancePath+path102, 14);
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
if(true){
if(isArray(data21)){
if(data21.length > 20000){
return refuse(validate21, instancePath+path117, 66);
}
else {
var valid9 = true;
const len3 = data21.length;
for(let i3=0; i3<len3; i3++){
let data22 = data21[i3];
const _errs54 = errors;
if(true){
if(isTable(data22)){
let missing3;
if(((data22.id === undefined) && (missing3 = "id")) || ((data22.instance === undefined) && (missing3 = "instance"))){
return refuse(validate21, instancePath+path118 + i3, lacking(missing3));
}
else {
const _errs56 = errors;
for(const key5 in data22){
if(!((key5 === "id") || (key5 === "instance"))){
return refuse(validate21, instancePath+path118 + i3, 0);
break;
}
}
if(_errs56 === errors){
if(data22.id !== undefined){
let data23 = data22.id;
const _errs57 = errors;
if(true){
if(isString(data23)){
if(isLonger(data23, 4200)){
return refuse(validate21, instancePath+path118 + i3+path17, 68);
}
else {
if(data23.length < 6 && [...data23].length < 3){
return refuse(validate21, instancePath+path118 + i3+path17, 69);
}
}
}
else {
return refuse(validate21, instancePath+path118 + i3+path17, 1);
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
if(true){
if(isString(data24)){
if(!pattern11.test(data24)){
return refuse(validate21, instancePath+path118 + i3+path18, 22);
}
}
else {
return refuse(validate21, instancePath+path118 + i3+path18, 1);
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
return refuse(validate21, instancePath+path118 + i3, 18);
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
return refuse(validate21, instancePath+path117, 14);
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
if(true){
if(isString(data25)){
if(!pattern5.test(data25)){
return refuse(validate21, instancePath+path119, 8);
}
}
else {
return refuse(validate21, instancePath+path119, 1);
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
if(true){
if(isArray(data26)){
if(data26.length > 1000){
return refuse(validate21, instancePath+path120, 29);
}
else {
var valid11 = true;
const len4 = data26.length;
for(let i4=0; i4<len4; i4++){
let data27 = data26[i4];
const _errs65 = errors;
if(true){
if(isTable(data27)){
let missing4;
if(((data27.name === undefined) && (missing4 = "name")) || ((data27.version === undefined) && (missing4 = "version"))){
return refuse(validate21, instancePath+path121 + i4, lacking(missing4));
}
else {
const _errs67 = errors;
for(const key6 in data27){
if(!((key6 === "name") || (key6 === "version"))){
return refuse(validate21, instancePath+path121 + i4, 0);
break;
}
}
if(_errs67 === errors){
if(data27.name !== undefined){
let data28 = data27.name;
const _errs68 = errors;
if(true){
if(isString(data28)){
if(!pattern13.test(data28)){
return refuse(validate21, instancePath+path121 + i4+path22, 24);
}
else {
if(isLonger(data28, 200)){
return refuse(validate21, instancePath+path121 + i4+path22, 25);
}
}
}
else {
return refuse(validate21, instancePath+path121 + i4+path22, 1);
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
if(!(isInteger(data29))){
return refuse(validate21, instancePath+path121 + i4+path23, 3);
}
if(errors === _errs70){
if(isNumber(data29)){
if(data29 > 9007199254740991 || isNaN(data29)){
return refuse(validate21, instancePath+path121 + i4+path23, 4);
}
else {
if(data29 < 1 || isNaN(data29)){
return refuse(validate21, instancePath+path121 + i4+path23, 5);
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
return refuse(validate21, instancePath+path121 + i4, 18);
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
return refuse(validate21, instancePath+path120, 14);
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
return refuse(validate21, instancePath, 18);
}
}
validate21.errors = vErrors;
return errors === 0;
}

export const params_absent = validate24;
const schema34 = {};
const pattern41 = new RegExp("^\\/([^/\\0]+(\\/[^/\\0]+)*)?$", "u");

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
for(const key0 in data){
if(!((key0 === "path") || (key0 === "recursive"))){
return refuse(validate24, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate24, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate24, instancePath+path62, 33);
}
}
}
else {
return refuse(validate24, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(typeof data.recursive !== "boolean"){
return refuse(validate24, instancePath+"/recursive", 28);
}
}
}
}
}
else {
return refuse(validate24, instancePath, 18);
}
}
validate24.errors = vErrors;
return errors === 0;
}

export const params_alternatives = validate25;
const schema35 = {};
const pattern42 = new RegExp("^[A-Za-z0-9][A-Za-z0-9._+-]*$", "u");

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
for(const key0 in data){
if(!((key0 === "name") || (key0 === "path"))){
return refuse(validate25, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern42.test(data0)){
return refuse(validate25, instancePath+path22, 71);
}
else {
if(isLonger(data0, 100)){
return refuse(validate25, instancePath+path22, 72);
}
}
}
else {
return refuse(validate25, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.path !== undefined){
let data1 = data.path;
if(true){
if(isString(data1)){
if(!pattern41.test(data1)){
return refuse(validate25, instancePath+path62, 70);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate25, instancePath+path62, 33);
}
}
}
else {
return refuse(validate25, instancePath+path62, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate25, instancePath, 18);
}
}
validate25.errors = vErrors;
return errors === 0;
}

export const params_aptRepository = validate26;
const schema36 = {"properties":{"name":0,"uris":0,"suites":0,"components":0,"types":0,"architectures":0,"key":0,"keyFile":0,"trusted":0}};
const pattern44 = new RegExp("^[a-z0-9][a-z0-9_-]{0,63}$", "u");
const pattern45 = new RegExp("^(https?:\\/\\/[^\\s/@]+(\\/\\S*)?|file:\\/\\S*)$", "u");
const pattern46 = new RegExp("^[A-Za-z0-9._/+~:-]+$", "u");
const pattern49 = new RegExp("^\\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\\r?\\n[\\s\\S]+-----END PGP PUBLIC KEY BLOCK-----\\s*$", "u");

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
for(const key0 in data){
if(!(func1.call(schema36.properties, key0))){
return refuse(validate26, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern44.test(data0)){
return refuse(validate26, instancePath+path22, 73);
}
}
else {
return refuse(validate26, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.uris !== undefined){
let data1 = data.uris;
if(true){
if(isArray(data1)){
if(data1.length > 20){
return refuse(validate26, instancePath+path122, 74);
}
else {
if(data1.length < 1){
return refuse(validate26, instancePath+path122, 41);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern45.test(data2)){
return refuse(validate26, instancePath+path123 + i0, 75);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate26, instancePath+path123 + i0, 39);
}
}
}
else {
return refuse(validate26, instancePath+path123 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate26, instancePath+path122, 14);
}
}
}
else {
}
if(true){
if(data.suites !== undefined){
let data3 = data.suites;
if(true){
if(isArray(data3)){
if(data3.length > 20){
return refuse(validate26, instancePath+path124, 74);
}
else {
if(data3.length < 1){
return refuse(validate26, instancePath+path124, 41);
}
else {
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
if(true){
if(isString(data4)){
if(!pattern46.test(data4)){
return refuse(validate26, instancePath+path125 + i1, 76);
}
else {
if(isLonger(data4, 200)){
return refuse(validate26, instancePath+path125 + i1, 25);
}
}
}
else {
return refuse(validate26, instancePath+path125 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate26, instancePath+path124, 14);
}
}
}
else {
}
if(true){
let data5 = data.components;
if(true){
if(isArray(data5)){
if(data5.length > 50){
return refuse(validate26, instancePath+path126, 77);
}
else {
const len2 = data5.length;
for(let i2=0; i2<len2; i2++){
let data6 = data5[i2];
if(true){
if(isString(data6)){
if(!pattern46.test(data6)){
return refuse(validate26, instancePath+path127 + i2, 76);
}
else {
if(isLonger(data6, 200)){
return refuse(validate26, instancePath+path127 + i2, 25);
}
}
}
else {
return refuse(validate26, instancePath+path127 + i2, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+path126, 14);
}
}
if(true){
let data7 = data.types;
if(true){
if(isArray(data7)){
if(data7.length < 1){
return refuse(validate26, instancePath+path128, 41);
}
else {
const len3 = data7.length;
for(let i3=0; i3<len3; i3++){
let data8 = data7[i3];
if(!isString(data8)){
return refuse(validate26, instancePath+path129 + i3, 1);
}
if(!((data8 === "deb") || (data8 === "deb-src"))){
return refuse(validate26, instancePath+path129 + i3, 49);
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+path128, 14);
}
}
if(true){
let data9 = data.architectures;
if(true){
if(isArray(data9)){
if(data9.length > 20){
return refuse(validate26, instancePath+path130, 74);
}
else {
const len4 = data9.length;
for(let i4=0; i4<len4; i4++){
let data10 = data9[i4];
if(true){
if(isString(data10)){
if(!pattern46.test(data10)){
return refuse(validate26, instancePath+path131 + i4, 76);
}
else {
if(isLonger(data10, 200)){
return refuse(validate26, instancePath+path131 + i4, 25);
}
}
}
else {
return refuse(validate26, instancePath+path131 + i4, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+path130, 14);
}
}
if(true){
if(data.key !== undefined){
let data11 = data.key;
if(true){
if(isString(data11)){
if(!pattern49.test(data11)){
return refuse(validate26, instancePath+path105, 78);
}
else {
if(isLonger(data11, 200000)){
return refuse(validate26, instancePath+path105, 79);
}
}
}
else {
return refuse(validate26, instancePath+path105, 1);
}
}
}
else {
}
if(true){
if(data.keyFile !== undefined){
let data12 = data.keyFile;
if(true){
if(isString(data12)){
if(!pattern41.test(data12)){
return refuse(validate26, instancePath+path132, 70);
}
else {
if(isLonger(data12, 4096)){
return refuse(validate26, instancePath+path132, 33);
}
}
}
else {
return refuse(validate26, instancePath+path132, 1);
}
}
}
else {
}
if(true){
if(data.trusted !== undefined){
let data13 = data.trusted;
if(typeof data13 !== "boolean"){
return refuse(validate26, instancePath+path133, 28);
}
if(true !== data13){
return refuse(validate26, instancePath+path133, 2);
}
}
else {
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
return refuse(validate26, instancePath, 18);
}
}
validate26.errors = vErrors;
return errors === 0;
}

export const params_artifact = validate27;
const schema37 = {"properties":{"path":0,"version":0,"sha256":0,"url":0,"headers":0,"format":0,"as":0,"mode":0,"strip":0,"link":0,"keep":0,"previous":0,"owner":0,"group":0,"setuid":0,"maxBytes":0,"maxEntries":0,"timeoutMs":0}};
const pattern52 = new RegExp("^[A-Za-z0-9_][A-Za-z0-9._+~-]*$", "u");
const pattern54 = new RegExp("^https?:\\/\\/[^\\s/@]+\\/\\S*$", "u");
const pattern55 = new RegExp("^[A-Za-z0-9-]{1,100}$", "u");
const pattern58 = new RegExp("^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$", "u");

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
return refuse(validate27, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate27, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate27, instancePath+path62, 33);
}
}
}
else {
return refuse(validate27, instancePath+path62, 1);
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
if(true){
if(isString(data1)){
if(!pattern52.test(data1)){
return refuse(validate27, instancePath+path23, 80);
}
else {
if(isLonger(data1, 200)){
return refuse(validate27, instancePath+path23, 25);
}
}
}
else {
return refuse(validate27, instancePath+path23, 1);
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
if(true){
if(isString(data2)){
if(!pattern5.test(data2)){
return refuse(validate27, instancePath+path134, 8);
}
}
else {
return refuse(validate27, instancePath+path134, 1);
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
if(true){
if(isString(data3)){
if(!pattern54.test(data3)){
return refuse(validate27, instancePath+path59, 81);
}
else {
if(isLonger(data3, 4096)){
return refuse(validate27, instancePath+path59, 33);
}
}
}
else {
return refuse(validate27, instancePath+path59, 1);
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
if(true){
if(isTable(data4)){
for(const key1 in data4){
const _errs12 = errors;
if(true){
if(isString(key1)){
if(!pattern55.test(key1)){
vErrors = noted(vErrors, instancePath+path60, 82);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path60, 1);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path60, 64);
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
if(true){
if(isString(data5)){
if(isLonger(data5, 8192)){
return refuse(validate27, instancePath+path135 + key2.replace(/[~/]/g, escaped), 61);
}
}
else {
return refuse(validate27, instancePath+path135 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate27, instancePath+path60, 18);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.format !== undefined){
let data6 = data.format;
const _errs17 = errors;
if(!isString(data6)){
return refuse(validate27, instancePath+path136, 1);
}
if(!(((((((data6 === "tar") || (data6 === "tar.gz")) || (data6 === "tar.xz")) || (data6 === "tar.zst")) || (data6 === "zip")) || (data6 === "deb")) || (data6 === "file"))){
return refuse(validate27, instancePath+path136, 49);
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
if(true){
if(isString(data7)){
if(!pattern52.test(data7)){
return refuse(validate27, instancePath+path63, 80);
}
else {
if(isLonger(data7, 200)){
return refuse(validate27, instancePath+path63, 25);
}
}
}
else {
return refuse(validate27, instancePath+path63, 1);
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
if(!(isInteger(data8))){
return refuse(validate27, instancePath+path137, 3);
}
if(errors === _errs21){
if(isNumber(data8)){
if(data8 > 4095 || isNaN(data8)){
return refuse(validate27, instancePath+path137, 83);
}
else {
if(data8 < 0 || isNaN(data8)){
return refuse(validate27, instancePath+path137, 7);
}
}
}
}
var valid0 = _errs21 === errors;
if(valid0){
let data9 = data.strip;
const _errs23 = errors;
if(!(isInteger(data9))){
return refuse(validate27, instancePath+path138, 3);
}
if(errors === _errs23){
if(isNumber(data9)){
if(data9 > 10 || isNaN(data9)){
return refuse(validate27, instancePath+path138, 84);
}
else {
if(data9 < 0 || isNaN(data9)){
return refuse(validate27, instancePath+path138, 7);
}
}
}
}
var valid0 = _errs23 === errors;
if(valid0){
const _errs25 = errors;
if(typeof data.link !== "boolean"){
return refuse(validate27, instancePath+"/link", 28);
}
var valid0 = _errs25 === errors;
if(valid0){
let data11 = data.keep;
const _errs27 = errors;
if(!(isInteger(data11))){
return refuse(validate27, instancePath+path139, 3);
}
if(errors === _errs27){
if(isNumber(data11)){
if(data11 > 100 || isNaN(data11)){
return refuse(validate27, instancePath+path139, 85);
}
else {
if(data11 < 1 || isNaN(data11)){
return refuse(validate27, instancePath+path139, 5);
}
}
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data12 = data.previous;
const _errs29 = errors;
if(true){
if(isArray(data12)){
if(data12.length > 100){
return refuse(validate27, instancePath+path140, 86);
}
else {
var valid3 = true;
const len0 = data12.length;
for(let i0=0; i0<len0; i0++){
let data13 = data12[i0];
const _errs31 = errors;
if(true){
if(isString(data13)){
if(!pattern5.test(data13)){
return refuse(validate27, instancePath+path141 + i0, 8);
}
}
else {
return refuse(validate27, instancePath+path141 + i0, 1);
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
return refuse(validate27, instancePath+path140, 14);
}
}
var valid0 = _errs29 === errors;
if(valid0){
let data14 = data.owner;
const _errs33 = errors;
if(true){
if(isString(data14)){
if(!pattern58.test(data14)){
return refuse(validate27, instancePath+path142, 87);
}
}
else {
return refuse(validate27, instancePath+path142, 1);
}
}
var valid0 = _errs33 === errors;
if(valid0){
let data15 = data.group;
const _errs35 = errors;
if(true){
if(isString(data15)){
if(!pattern58.test(data15)){
return refuse(validate27, instancePath+path69, 87);
}
}
else {
return refuse(validate27, instancePath+path69, 1);
}
}
var valid0 = _errs35 === errors;
if(valid0){
const _errs37 = errors;
if(typeof data.setuid !== "boolean"){
return refuse(validate27, instancePath+"/setuid", 28);
}
var valid0 = _errs37 === errors;
if(valid0){
let data17 = data.maxBytes;
const _errs39 = errors;
if(!(isInteger(data17))){
return refuse(validate27, instancePath+path143, 3);
}
if(errors === _errs39){
if(isNumber(data17)){
if(data17 > 1099511627776 || isNaN(data17)){
return refuse(validate27, instancePath+path143, 88);
}
else {
if(data17 < 1 || isNaN(data17)){
return refuse(validate27, instancePath+path143, 5);
}
}
}
}
var valid0 = _errs39 === errors;
if(valid0){
let data18 = data.maxEntries;
const _errs41 = errors;
if(!(isInteger(data18))){
return refuse(validate27, instancePath+path144, 3);
}
if(errors === _errs41){
if(isNumber(data18)){
if(data18 > 1000000 || isNaN(data18)){
return refuse(validate27, instancePath+path144, 89);
}
else {
if(data18 < 1 || isNaN(data18)){
return refuse(validate27, instancePath+path144, 5);
}
}
}
}
var valid0 = _errs41 === errors;
if(valid0){
let data19 = data.timeoutMs;
const _errs43 = errors;
if(!(isInteger(data19))){
return refuse(validate27, instancePath+path58, 3);
}
if(errors === _errs43){
if(isNumber(data19)){
if(data19 > 86400000 || isNaN(data19)){
return refuse(validate27, instancePath+path58, 57);
}
else {
if(data19 < 1000 || isNaN(data19)){
return refuse(validate27, instancePath+path58, 16);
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
return refuse(validate27, instancePath, 18);
}
}
validate27.errors = vErrors;
return errors === 0;
}

export const params_assert = validate28;
const schema38 = {"properties":{"name":0,"command":0,"path":0,"fact":0,"equals":0,"atLeast":0,"atMost":0,"contains":0,"warning":0,"hint":0}};
const pattern61 = new RegExp("^[a-zA-Z]\\w*(\\.\\w+)*$", "u");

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
return refuse(validate28, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(isLonger(data0, 200)){
return refuse(validate28, instancePath+path22, 25);
}
else {
if(data0.length < 1){
return refuse(validate28, instancePath+path22, 21);
}
}
}
else {
return refuse(validate28, instancePath+path22, 1);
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
if(true){
if(isArray(data1)){
if(data1.length > 256){
return refuse(validate28, instancePath+path80, 51);
}
else {
if(data1.length < 1){
return refuse(validate28, instancePath+path80, 41);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(true){
if(isString(data2)){
if(isLonger(data2, 65536)){
return refuse(validate28, instancePath+path145 + i0, 27);
}
}
else {
return refuse(validate28, instancePath+path145 + i0, 1);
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
return refuse(validate28, instancePath+path80, 14);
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
if(true){
if(isString(data3)){
if(!pattern41.test(data3)){
return refuse(validate28, instancePath+path62, 70);
}
else {
if(isLonger(data3, 4096)){
return refuse(validate28, instancePath+path62, 33);
}
}
}
else {
return refuse(validate28, instancePath+path62, 1);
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
if(true){
if(isString(data4)){
if(!pattern61.test(data4)){
return refuse(validate28, instancePath+path146, 90);
}
else {
if(isLonger(data4, 256)){
return refuse(validate28, instancePath+path146, 50);
}
}
}
else {
return refuse(validate28, instancePath+path146, 1);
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
if(true){
if(isString(data5)){
if(isLonger(data5, 4096)){
vErrors = noted(vErrors, instancePath+path147, 33);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path147, 1);
errors++;
}
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
const _errs16 = errors;
if(!(isNumber(data5))){
vErrors = noted(vErrors, instancePath+path147, 17);
errors++;
}
var _valid0 = _errs16 === errors;
valid2 = valid2 || _valid0;
const _errs18 = errors;
if(typeof data5 !== "boolean"){
vErrors = noted(vErrors, instancePath+path147, 28);
errors++;
}
var _valid0 = _errs18 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
vErrors = noted(vErrors, instancePath+path147, 10);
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
if(!(isNumber(data6))){
return refuse(validate28, instancePath+path148, 17);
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
if(!(isNumber(data7))){
return refuse(validate28, instancePath+"/atMost", 17);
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
if(true){
if(isString(data8)){
if(isLonger(data8, 4096)){
return refuse(validate28, instancePath+path149, 33);
}
else {
if(data8.length < 1){
return refuse(validate28, instancePath+path149, 21);
}
}
}
else {
return refuse(validate28, instancePath+path149, 1);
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
if(true){
if(isString(data9)){
if(isLonger(data9, 500)){
return refuse(validate28, instancePath+path150, 32);
}
else {
if(data9.length < 1){
return refuse(validate28, instancePath+path150, 21);
}
}
}
else {
return refuse(validate28, instancePath+path150, 1);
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
if(true){
if(isString(data10)){
if(isLonger(data10, 1024)){
return refuse(validate28, instancePath+path151, 39);
}
else {
if(data10.length < 1){
return refuse(validate28, instancePath+path151, 21);
}
}
}
else {
return refuse(validate28, instancePath+path151, 1);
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
return refuse(validate28, instancePath, 18);
}
}
validate28.errors = vErrors;
return errors === 0;
}

export const params_authorizedKey = validate29;
const schema39 = {};
const pattern62 = new RegExp("^[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?$", "u");
const pattern63 = new RegExp("^\\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \\t]+([^\\n\\r]*\\S))?\\s*$", "u");
const pattern64 = new RegExp("^[^\\n\\r]*\\S$", "u");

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
for(const key0 in data){
if(!((((key0 === "user") || (key0 === "key")) || (key0 === "options")) || (key0 === "exclusive"))){
return refuse(validate29, instancePath, 0);
break;
}
}
if(true){
if(data.user !== undefined){
let data0 = data.user;
if(true){
if(isString(data0)){
if(!pattern62.test(data0)){
return refuse(validate29, instancePath+path152, 91);
}
}
else {
return refuse(validate29, instancePath+path152, 1);
}
}
}
else {
}
if(true){
if(data.key !== undefined){
let data1 = data.key;
if(true){
if(isString(data1)){
if(!pattern63.test(data1)){
return refuse(validate29, instancePath+path105, 92);
}
else {
if(isLonger(data1, 20000)){
return refuse(validate29, instancePath+path105, 93);
}
}
}
else {
return refuse(validate29, instancePath+path105, 1);
}
}
}
else {
}
if(true){
if(data.options !== undefined){
let data2 = data.options;
if(true){
if(isString(data2)){
if(!pattern64.test(data2)){
return refuse(validate29, instancePath+path153, 94);
}
else {
if(isLonger(data2, 5000)){
return refuse(validate29, instancePath+path153, 95);
}
}
}
else {
return refuse(validate29, instancePath+path153, 1);
}
}
}
else {
}
if(true){
if(data.exclusive !== undefined){
let data3 = data.exclusive;
if(true){
if(isTable(data3)){
if(data3.except === undefined){
data3.except = [];
}
for(const key1 in data3){
if(!(key1 === "except")){
return refuse(validate29, instancePath+path35, 0);
break;
}
}
if(true){
let data4 = data3.except;
if(true){
if(isArray(data4)){
if(data4.length > 100){
return refuse(validate29, instancePath+path154, 86);
}
else {
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
if(true){
if(isString(data5)){
if(!pattern63.test(data5)){
return refuse(validate29, instancePath+path155 + i0, 92);
}
else {
if(isLonger(data5, 20000)){
return refuse(validate29, instancePath+path155 + i0, 93);
}
}
}
else {
return refuse(validate29, instancePath+path155 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate29, instancePath+path154, 14);
}
}
}
}
else {
return refuse(validate29, instancePath+path35, 18);
}
}
}
else {
}
}
}
}
}
}
}
else {
return refuse(validate29, instancePath, 18);
}
}
validate29.errors = vErrors;
return errors === 0;
}

export const params_certificate = validate30;
const schema40 = {"properties":{"path":0,"keyPath":0,"pair":0,"authority":0,"from":0,"trusted":0,"names":0,"usages":0,"keyType":0,"days":0,"renewDays":0,"ports":0,"owner":0,"group":0,"mode":0,"keyMode":0}};
const pattern68 = new RegExp("^(\\*\\.)?[A-Za-z0-9_:]([A-Za-z0-9._:-]*[A-Za-z0-9])?$", "u");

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
for(const key0 in data){
if(!(func1.call(schema40.properties, key0))){
return refuse(validate30, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate30, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate30, instancePath+path62, 33);
}
}
}
else {
return refuse(validate30, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.keyPath !== undefined){
let data1 = data.keyPath;
if(true){
if(isString(data1)){
if(!pattern41.test(data1)){
return refuse(validate30, instancePath+path156, 70);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate30, instancePath+path156, 33);
}
}
}
else {
return refuse(validate30, instancePath+path156, 1);
}
}
}
else {
}
if(true){
if(data.pair !== undefined){
let data2 = data.pair;
if(true){
if(isTable(data2)){
let missing1;
if(((data2.certificate === undefined) && (missing1 = "certificate")) || ((data2.key === undefined) && (missing1 = "key"))){
return refuse(validate30, instancePath+path157, lacking(missing1));
}
else {
for(const key1 in data2){
if(!((key1 === "certificate") || (key1 === "key"))){
return refuse(validate30, instancePath+path157, 0);
break;
}
}
if(true){
if(data2.certificate !== undefined){
let data3 = data2.certificate;
if(true){
if(isString(data3)){
if(isLonger(data3, 100000)){
return refuse(validate30, instancePath+path158, 96);
}
else {
if(data3.length < 1){
return refuse(validate30, instancePath+path158, 21);
}
}
}
else {
return refuse(validate30, instancePath+path158, 1);
}
}
}
else {
}
if(true){
if(data2.key !== undefined){
let data4 = data2.key;
if(true){
if(isString(data4)){
if(isLonger(data4, 100000)){
return refuse(validate30, instancePath+path159, 96);
}
else {
if(data4.length < 1){
return refuse(validate30, instancePath+path159, 21);
}
}
}
else {
return refuse(validate30, instancePath+path159, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate30, instancePath+path157, 18);
}
}
}
else {
}
if(true){
if(data.authority !== undefined){
let data5 = data.authority;
if(true){
if(isTable(data5)){
let missing2;
if(((data5.certificate === undefined) && (missing2 = "certificate")) || ((data5.key === undefined) && (missing2 = "key"))){
return refuse(validate30, instancePath+path160, lacking(missing2));
}
else {
for(const key2 in data5){
if(!((key2 === "certificate") || (key2 === "key"))){
return refuse(validate30, instancePath+path160, 0);
break;
}
}
if(true){
if(data5.certificate !== undefined){
let data6 = data5.certificate;
if(true){
if(isString(data6)){
if(isLonger(data6, 100000)){
return refuse(validate30, instancePath+path161, 96);
}
else {
if(data6.length < 1){
return refuse(validate30, instancePath+path161, 21);
}
}
}
else {
return refuse(validate30, instancePath+path161, 1);
}
}
}
else {
}
if(true){
if(data5.key !== undefined){
let data7 = data5.key;
if(true){
if(isString(data7)){
if(isLonger(data7, 100000)){
return refuse(validate30, instancePath+path162, 96);
}
else {
if(data7.length < 1){
return refuse(validate30, instancePath+path162, 21);
}
}
}
else {
return refuse(validate30, instancePath+path162, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate30, instancePath+path160, 18);
}
}
}
else {
}
if(true){
if(data.from !== undefined){
let data8 = data.from;
if(!isString(data8)){
return refuse(validate30, instancePath+path163, 1);
}
if("controller" !== data8){
return refuse(validate30, instancePath+path163, 2);
}
}
else {
}
if(true){
if(data.trusted !== undefined){
let data9 = data.trusted;
if(true){
if(isString(data9)){
if(isLonger(data9, 100000)){
return refuse(validate30, instancePath+path133, 96);
}
}
else {
return refuse(validate30, instancePath+path133, 1);
}
}
}
else {
}
if(true){
let data10 = data.names;
if(true){
if(isArray(data10)){
if(data10.length > 100){
return refuse(validate30, instancePath+path164, 86);
}
else {
const len0 = data10.length;
for(let i0=0; i0<len0; i0++){
let data11 = data10[i0];
if(true){
if(isString(data11)){
if(!pattern68.test(data11)){
return refuse(validate30, instancePath+path165 + i0, 97);
}
else {
if(isLonger(data11, 253)){
return refuse(validate30, instancePath+path165 + i0, 53);
}
}
}
else {
return refuse(validate30, instancePath+path165 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate30, instancePath+path164, 14);
}
}
if(true){
let data12 = data.usages;
if(true){
if(isArray(data12)){
if(data12.length < 1){
return refuse(validate30, instancePath+path166, 41);
}
else {
const len1 = data12.length;
for(let i1=0; i1<len1; i1++){
let data13 = data12[i1];
if(!isString(data13)){
return refuse(validate30, instancePath+path167 + i1, 1);
}
if(!((data13 === "server") || (data13 === "client"))){
return refuse(validate30, instancePath+path167 + i1, 49);
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate30, instancePath+path166, 14);
}
}
if(true){
let data14 = data.keyType;
if(!isString(data14)){
return refuse(validate30, instancePath+path168, 1);
}
if(!(((data14 === "ec") || (data14 === "rsa")) || (data14 === "ed25519"))){
return refuse(validate30, instancePath+path168, 49);
}
if(true){
let data15 = data.days;
if(!(isInteger(data15))){
return refuse(validate30, instancePath+path169, 3);
}
if(true){
if(isNumber(data15)){
if(data15 > 3650 || isNaN(data15)){
return refuse(validate30, instancePath+path169, 98);
}
else {
if(data15 < 1 || isNaN(data15)){
return refuse(validate30, instancePath+path169, 5);
}
}
}
}
if(true){
if(data.renewDays !== undefined){
let data16 = data.renewDays;
if(!(isInteger(data16))){
return refuse(validate30, instancePath+path170, 3);
}
if(true){
if(isNumber(data16)){
if(data16 > 3649 || isNaN(data16)){
return refuse(validate30, instancePath+path170, 99);
}
else {
if(data16 < 1 || isNaN(data16)){
return refuse(validate30, instancePath+path170, 5);
}
}
}
}
}
else {
}
if(true){
if(data.ports !== undefined){
let data17 = data.ports;
if(true){
if(isArray(data17)){
if(data17.length > 16){
return refuse(validate30, instancePath+path71, 36);
}
else {
if(data17.length < 1){
return refuse(validate30, instancePath+path71, 41);
}
else {
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
let data18 = data17[i2];
if(!(isInteger(data18))){
return refuse(validate30, instancePath+path72 + i2, 3);
}
if(true){
if(isNumber(data18)){
if(data18 > 65535 || isNaN(data18)){
return refuse(validate30, instancePath+path72 + i2, 43);
}
else {
if(data18 < 1 || isNaN(data18)){
return refuse(validate30, instancePath+path72 + i2, 5);
}
}
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate30, instancePath+path71, 14);
}
}
}
else {
}
if(true){
let data19 = data.owner;
if(true){
if(isString(data19)){
if(!pattern58.test(data19)){
return refuse(validate30, instancePath+path142, 87);
}
}
else {
return refuse(validate30, instancePath+path142, 1);
}
}
if(true){
let data20 = data.group;
if(true){
if(isString(data20)){
if(!pattern58.test(data20)){
return refuse(validate30, instancePath+path69, 87);
}
}
else {
return refuse(validate30, instancePath+path69, 1);
}
}
if(true){
let data21 = data.mode;
if(!(isInteger(data21))){
return refuse(validate30, instancePath+path137, 3);
}
if(true){
if(isNumber(data21)){
if(data21 > 4095 || isNaN(data21)){
return refuse(validate30, instancePath+path137, 83);
}
else {
if(data21 < 0 || isNaN(data21)){
return refuse(validate30, instancePath+path137, 7);
}
}
}
}
if(true){
let data22 = data.keyMode;
if(!(isInteger(data22))){
return refuse(validate30, instancePath+path171, 3);
}
if(true){
if(isNumber(data22)){
if(data22 > 4095 || isNaN(data22)){
return refuse(validate30, instancePath+path171, 83);
}
else {
if(data22 < 0 || isNaN(data22)){
return refuse(validate30, instancePath+path171, 7);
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
}
}
else {
return refuse(validate30, instancePath, 18);
}
}
validate30.errors = vErrors;
return errors === 0;
}

export const params_command = validate31;
const schema41 = {"properties":{"name":0,"argv":0,"unless":0,"runOn":0,"creates":0,"timeoutMs":0,"user":0,"directory":0,"environment":0,"tty":0,"changesNothing":0,"mayStop":0,"onInterrupted":0}};
const pattern71 = new RegExp("^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$", "u");
const pattern75 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$", "u");
const pattern76 = new RegExp("^(\\*|[^\\s/]+\\.service|(tcp|udp)\\/[\\d*]+|container\\/\\S+)$", "u");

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
return refuse(validate31, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(isLonger(data0, 200)){
return refuse(validate31, instancePath+path22, 25);
}
else {
if(data0.length < 1){
return refuse(validate31, instancePath+path22, 21);
}
}
}
else {
return refuse(validate31, instancePath+path22, 1);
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
if(true){
if(isArray(data1)){
if(data1.length > 256){
return refuse(validate31, instancePath+path67, 51);
}
else {
if(data1.length < 1){
return refuse(validate31, instancePath+path67, 41);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(true){
if(isString(data2)){
if(isLonger(data2, 65536)){
return refuse(validate31, instancePath+path68 + i0, 27);
}
}
else {
return refuse(validate31, instancePath+path68 + i0, 1);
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
return refuse(validate31, instancePath+path67, 14);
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
if(true){
if(isArray(data3)){
if(data3.length > 256){
return refuse(validate31, instancePath+path172, 51);
}
else {
if(data3.length < 1){
return refuse(validate31, instancePath+path172, 41);
}
else {
var valid2 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs10 = errors;
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate31, instancePath+path173 + i1, 27);
}
}
else {
return refuse(validate31, instancePath+path173 + i1, 1);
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
return refuse(validate31, instancePath+path172, 14);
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
if(true){
if(isArray(data5)){
var valid3 = true;
const len2 = data5.length;
for(let i2=0; i2<len2; i2++){
let data6 = data5[i2];
const _errs14 = errors;
if(true){
if(isString(data6)){
if(!pattern71.test(data6)){
return refuse(validate31, instancePath+path174 + i2, 100);
}
else {
if(isLonger(data6, 4200)){
return refuse(validate31, instancePath+path174 + i2, 68);
}
}
}
else {
return refuse(validate31, instancePath+path174 + i2, 1);
}
}
var valid3 = _errs14 === errors;
if(!valid3){
break;
}
}
}
else {
return refuse(validate31, instancePath+"/runOn", 14);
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
if(true){
if(isString(data7)){
if(!pattern41.test(data7)){
return refuse(validate31, instancePath+path175, 70);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate31, instancePath+path175, 33);
}
}
}
else {
return refuse(validate31, instancePath+path175, 1);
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
if(!(isInteger(data8))){
return refuse(validate31, instancePath+path58, 3);
}
if(errors === _errs18){
if(isNumber(data8)){
if(data8 > 604800000 || isNaN(data8)){
return refuse(validate31, instancePath+path58, 101);
}
else {
if(data8 < 1000 || isNaN(data8)){
return refuse(validate31, instancePath+path58, 16);
}
}
}
}
var valid0 = _errs18 === errors;
if(valid0){
if(data.user !== undefined){
let data9 = data.user;
const _errs20 = errors;
if(true){
if(isString(data9)){
if(!pattern58.test(data9)){
return refuse(validate31, instancePath+path152, 87);
}
}
else {
return refuse(validate31, instancePath+path152, 1);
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
if(true){
if(isString(data10)){
if(!pattern41.test(data10)){
return refuse(validate31, instancePath+path176, 70);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate31, instancePath+path176, 33);
}
}
}
else {
return refuse(validate31, instancePath+path176, 1);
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
if(true){
if(isTable(data11)){
for(const key1 in data11){
const _errs26 = errors;
if(true){
if(isString(key1)){
if(!pattern75.test(key1)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid4 = _errs26 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path177, 64);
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
if(true){
if(isString(data12)){
if(isLonger(data12, 65536)){
return refuse(validate31, instancePath+path178 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate31, instancePath+path178 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate31, instancePath+path177, 18);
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
return refuse(validate31, instancePath+path81, 28);
}
var valid0 = _errs31 === errors;
if(valid0){
if(data.changesNothing !== undefined){
const _errs33 = errors;
if(typeof data.changesNothing !== "boolean"){
return refuse(validate31, instancePath+"/changesNothing", 28);
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mayStop !== undefined){
let data15 = data.mayStop;
const _errs35 = errors;
if(true){
if(isArray(data15)){
if(data15.length > 256){
return refuse(validate31, instancePath+path179, 51);
}
else {
var valid6 = true;
const len3 = data15.length;
for(let i3=0; i3<len3; i3++){
let data16 = data15[i3];
const _errs37 = errors;
if(true){
if(isString(data16)){
if(!pattern76.test(data16)){
return refuse(validate31, instancePath+path180 + i3, 103);
}
else {
if(isLonger(data16, 300)){
return refuse(validate31, instancePath+path180 + i3, 13);
}
}
}
else {
return refuse(validate31, instancePath+path180 + i3, 1);
}
}
var valid6 = _errs37 === errors;
if(!valid6){
break;
}
}
}
}
else {
return refuse(validate31, instancePath+path179, 14);
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data17 = data.onInterrupted;
const _errs39 = errors;
if(!isString(data17)){
return refuse(validate31, instancePath+path181, 1);
}
if(!((data17 === "rerun") || (data17 === "fail"))){
return refuse(validate31, instancePath+path181, 49);
}
var valid0 = _errs39 === errors;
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
return refuse(validate31, instancePath, 18);
}
}
validate31.errors = vErrors;
return errors === 0;
}

export const params_compose = validate32;
const schema42 = {};
const pattern77 = new RegExp("^[a-z0-9][a-z0-9_-]{0,62}$", "u");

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
return refuse(validate32, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern77.test(data0)){
return refuse(validate32, instancePath+path22, 104);
}
}
else {
return refuse(validate32, instancePath+path22, 1);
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
if(true){
if(isString(data1)){
if(isLonger(data1, 100000)){
return refuse(validate32, instancePath+path16, 96);
}
else {
if(data1.length < 1){
return refuse(validate32, instancePath+path16, 21);
}
}
}
else {
return refuse(validate32, instancePath+path16, 1);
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
if(true){
if(isString(data2)){
if(!pattern41.test(data2)){
return refuse(validate32, instancePath+path176, 70);
}
else {
if(isLonger(data2, 4096)){
return refuse(validate32, instancePath+path176, 33);
}
}
}
else {
return refuse(validate32, instancePath+path176, 1);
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
if(true){
if(isTable(data3)){
for(const key1 in data3){
const _errs10 = errors;
if(true){
if(isString(key1)){
if(!pattern75.test(key1)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid1 = _errs10 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path177, 64);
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
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate32, instancePath+path178 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate32, instancePath+path178 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate32, instancePath+path177, 18);
}
}
var valid0 = _errs8 === errors;
if(valid0){
let data5 = data.timeoutMs;
const _errs15 = errors;
if(!(isInteger(data5))){
return refuse(validate32, instancePath+path58, 3);
}
if(errors === _errs15){
if(isNumber(data5)){
if(data5 > 86400000 || isNaN(data5)){
return refuse(validate32, instancePath+path58, 57);
}
else {
if(data5 < 1000 || isNaN(data5)){
return refuse(validate32, instancePath+path58, 16);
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
return refuse(validate32, instancePath, 18);
}
}
validate32.errors = vErrors;
return errors === 0;
}

export const params_container = validate33;
const schema43 = {"properties":{"name":0,"image":0,"archive":0,"engine":0,"command":0,"environment":0,"ports":0,"volumes":0,"network":0,"user":0,"readOnly":0,"options":0,"after":0,"stopSeconds":0}};
const pattern81 = new RegExp("^[a-z0-9][a-z0-9.-]*(:[0-9]+)?\\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$", "u");
const pattern84 = new RegExp("^[^\\n\\r\\0]*$", "u");
const pattern88 = new RegExp("^([0-9a-f.:[\\]]+:)?[0-9]{1,5}:[0-9]{1,5}(\\/(tcp|udp))?$", "u");
const pattern90 = new RegExp("^\\/[^:]*:\\/[^:]*(:[a-zA-Z,]+)?$", "u");
const pattern92 = new RegExp("^[a-z0-9][a-z0-9_.:-]*$", "u");
const pattern94 = new RegExp("^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$", "u");
const pattern97 = new RegExp("^[A-Za-z0-9:_.\\\\@-]+$", "u");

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
return refuse(validate33, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern77.test(data0)){
return refuse(validate33, instancePath+path22, 104);
}
}
else {
return refuse(validate33, instancePath+path22, 1);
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
if(true){
if(isString(data1)){
if(!pattern81.test(data1)){
return refuse(validate33, instancePath+path182, 105);
}
else {
if(isLonger(data1, 1024)){
return refuse(validate33, instancePath+path182, 39);
}
}
}
else {
return refuse(validate33, instancePath+path182, 1);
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
if(true){
if(isTable(data2)){
let missing1;
if((data2.sha256 === undefined) && (missing1 = "sha256")){
return refuse(validate33, instancePath+path183, lacking(missing1));
}
else {
const _errs8 = errors;
for(const key1 in data2){
if(!((key1 === "sha256") || (key1 === "id"))){
return refuse(validate33, instancePath+path183, 0);
break;
}
}
if(_errs8 === errors){
if(data2.sha256 !== undefined){
let data3 = data2.sha256;
const _errs9 = errors;
if(true){
if(isString(data3)){
if(!pattern5.test(data3)){
return refuse(validate33, instancePath+path184, 8);
}
}
else {
return refuse(validate33, instancePath+path184, 1);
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
if(true){
if(isString(data4)){
if(!pattern5.test(data4)){
return refuse(validate33, instancePath+path185, 8);
}
}
else {
return refuse(validate33, instancePath+path185, 1);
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
return refuse(validate33, instancePath+path183, 18);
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
if(!isString(data5)){
return refuse(validate33, instancePath+path186, 1);
}
if(!((data5 === "podman") || (data5 === "docker"))){
return refuse(validate33, instancePath+path186, 49);
}
var valid0 = _errs13 === errors;
if(valid0){
let data6 = data.command;
const _errs15 = errors;
if(true){
if(isArray(data6)){
if(data6.length > 256){
return refuse(validate33, instancePath+path80, 51);
}
else {
var valid2 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs17 = errors;
if(true){
if(isString(data7)){
if(!pattern84.test(data7)){
return refuse(validate33, instancePath+path145 + i0, 106);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate33, instancePath+path145 + i0, 33);
}
}
}
else {
return refuse(validate33, instancePath+path145 + i0, 1);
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
return refuse(validate33, instancePath+path80, 14);
}
}
var valid0 = _errs15 === errors;
if(valid0){
let data8 = data.environment;
const _errs19 = errors;
if(true){
if(isTable(data8)){
for(const key2 in data8){
const _errs21 = errors;
if(true){
if(isString(key2)){
if(!pattern75.test(key2)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid3 = _errs21 === errors;
if(!valid3){
vErrors = noted(vErrors, instancePath+path177, 64);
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
if(true){
if(isString(data9)){
if(!pattern84.test(data9)){
return refuse(validate33, instancePath+path178 + key3.replace(/[~/]/g, escaped), 106);
}
else {
if(isLonger(data9, 32768)){
return refuse(validate33, instancePath+path178 + key3.replace(/[~/]/g, escaped), 19);
}
}
}
else {
return refuse(validate33, instancePath+path178 + key3.replace(/[~/]/g, escaped), 1);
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
return refuse(validate33, instancePath+path177, 18);
}
}
var valid0 = _errs19 === errors;
if(valid0){
let data10 = data.ports;
const _errs26 = errors;
if(true){
if(isArray(data10)){
if(data10.length > 100){
return refuse(validate33, instancePath+path71, 86);
}
else {
var valid5 = true;
const len1 = data10.length;
for(let i1=0; i1<len1; i1++){
let data11 = data10[i1];
const _errs28 = errors;
const _errs30 = errors;
if(isString(data11)){
if(!pattern84.test(data11)){
return refuse(validate33, instancePath+path72 + i1, 106);
}
}
var valid6 = _errs30 === errors;
if(valid6){
const _errs31 = errors;
if(isString(data11)){
if(!pattern88.test(data11)){
return refuse(validate33, instancePath+path72 + i1, 107);
}
}
var valid6 = _errs31 === errors;
}
if(errors === _errs28){
if(isString(data11)){
if(isLonger(data11, 4096)){
return refuse(validate33, instancePath+path72 + i1, 33);
}
}
else {
return refuse(validate33, instancePath+path72 + i1, 1);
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
return refuse(validate33, instancePath+path71, 14);
}
}
var valid0 = _errs26 === errors;
if(valid0){
let data12 = data.volumes;
const _errs32 = errors;
if(true){
if(isArray(data12)){
if(data12.length > 100){
return refuse(validate33, instancePath+path187, 86);
}
else {
var valid7 = true;
const len2 = data12.length;
for(let i2=0; i2<len2; i2++){
let data13 = data12[i2];
const _errs34 = errors;
const _errs36 = errors;
if(isString(data13)){
if(!pattern84.test(data13)){
return refuse(validate33, instancePath+path188 + i2, 106);
}
}
var valid8 = _errs36 === errors;
if(valid8){
const _errs37 = errors;
if(isString(data13)){
if(!pattern90.test(data13)){
return refuse(validate33, instancePath+path188 + i2, 108);
}
}
var valid8 = _errs37 === errors;
}
if(errors === _errs34){
if(isString(data13)){
if(isLonger(data13, 4096)){
return refuse(validate33, instancePath+path188 + i2, 33);
}
}
else {
return refuse(validate33, instancePath+path188 + i2, 1);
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
return refuse(validate33, instancePath+path187, 14);
}
}
var valid0 = _errs32 === errors;
if(valid0){
if(data.network !== undefined){
let data14 = data.network;
const _errs38 = errors;
const _errs40 = errors;
if(isString(data14)){
if(!pattern84.test(data14)){
return refuse(validate33, instancePath+path189, 106);
}
}
var valid9 = _errs40 === errors;
if(valid9){
const _errs41 = errors;
if(isString(data14)){
if(!pattern92.test(data14)){
return refuse(validate33, instancePath+path189, 109);
}
}
var valid9 = _errs41 === errors;
}
if(errors === _errs38){
if(isString(data14)){
if(isLonger(data14, 4096)){
return refuse(validate33, instancePath+path189, 33);
}
}
else {
return refuse(validate33, instancePath+path189, 1);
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
if(isString(data15)){
if(!pattern84.test(data15)){
return refuse(validate33, instancePath+path152, 106);
}
}
var valid10 = _errs44 === errors;
if(valid10){
const _errs45 = errors;
if(isString(data15)){
if(!pattern94.test(data15)){
return refuse(validate33, instancePath+path152, 110);
}
}
var valid10 = _errs45 === errors;
}
if(errors === _errs42){
if(isString(data15)){
if(isLonger(data15, 4096)){
return refuse(validate33, instancePath+path152, 33);
}
}
else {
return refuse(validate33, instancePath+path152, 1);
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
return refuse(validate33, instancePath+"/readOnly", 28);
}
var valid0 = _errs46 === errors;
if(valid0){
let data17 = data.options;
const _errs48 = errors;
if(true){
if(isArray(data17)){
if(data17.length > 100){
return refuse(validate33, instancePath+path153, 86);
}
else {
var valid11 = true;
const len3 = data17.length;
for(let i3=0; i3<len3; i3++){
let data18 = data17[i3];
const _errs50 = errors;
if(true){
if(isString(data18)){
if(!pattern84.test(data18)){
return refuse(validate33, instancePath+path190 + i3, 106);
}
else {
if(isLonger(data18, 4096)){
return refuse(validate33, instancePath+path190 + i3, 33);
}
}
}
else {
return refuse(validate33, instancePath+path190 + i3, 1);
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
return refuse(validate33, instancePath+path153, 14);
}
}
var valid0 = _errs48 === errors;
if(valid0){
let data19 = data.after;
const _errs52 = errors;
if(true){
if(isArray(data19)){
if(data19.length > 50){
return refuse(validate33, instancePath+path191, 77);
}
else {
var valid12 = true;
const len4 = data19.length;
for(let i4=0; i4<len4; i4++){
let data20 = data19[i4];
const _errs54 = errors;
const _errs56 = errors;
if(isString(data20)){
if(!pattern84.test(data20)){
return refuse(validate33, instancePath+path192 + i4, 106);
}
}
var valid13 = _errs56 === errors;
if(valid13){
const _errs57 = errors;
if(isString(data20)){
if(!pattern97.test(data20)){
return refuse(validate33, instancePath+path192 + i4, 111);
}
}
var valid13 = _errs57 === errors;
}
if(errors === _errs54){
if(isString(data20)){
if(isLonger(data20, 4096)){
return refuse(validate33, instancePath+path192 + i4, 33);
}
}
else {
return refuse(validate33, instancePath+path192 + i4, 1);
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
return refuse(validate33, instancePath+path191, 14);
}
}
var valid0 = _errs52 === errors;
if(valid0){
let data21 = data.stopSeconds;
const _errs58 = errors;
if(!(isInteger(data21))){
return refuse(validate33, instancePath+path193, 3);
}
if(errors === _errs58){
if(isNumber(data21)){
if(data21 > 86400 || isNaN(data21)){
return refuse(validate33, instancePath+path193, 112);
}
else {
if(data21 < 1 || isNaN(data21)){
return refuse(validate33, instancePath+path193, 5);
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
return refuse(validate33, instancePath, 18);
}
}
validate33.errors = vErrors;
return errors === 0;
}

export const params_cron = validate34;
const schema44 = {};
const pattern98 = new RegExp("^[A-Za-z0-9_-]+$", "u");
const pattern100 = new RegExp("^[^\\n\\r]*$", "u");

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
return refuse(validate34, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern98.test(data0)){
return refuse(validate34, instancePath+path22, 113);
}
else {
if(isLonger(data0, 100)){
return refuse(validate34, instancePath+path22, 72);
}
}
}
else {
return refuse(validate34, instancePath+path22, 1);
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
if(true){
if(isString(data1)){
if(isLonger(data1, 200)){
return refuse(validate34, instancePath+path194, 25);
}
}
else {
return refuse(validate34, instancePath+path194, 1);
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
if(true){
if(isString(data2)){
if(!pattern62.test(data2)){
return refuse(validate34, instancePath+path152, 91);
}
}
else {
return refuse(validate34, instancePath+path152, 1);
}
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.command !== undefined){
let data3 = data.command;
const _errs8 = errors;
if(true){
if(isString(data3)){
if(!pattern100.test(data3)){
return refuse(validate34, instancePath+path80, 114);
}
else {
if(isLonger(data3, 5000)){
return refuse(validate34, instancePath+path80, 95);
}
else {
if(data3.length < 1){
return refuse(validate34, instancePath+path80, 21);
}
}
}
}
else {
return refuse(validate34, instancePath+path80, 1);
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
if(true){
if(isTable(data4)){
for(const key1 in data4){
const _errs12 = errors;
if(true){
if(isString(key1)){
if(!pattern75.test(key1)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path177, 64);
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
if(true){
if(isString(data5)){
if(!pattern100.test(data5)){
return refuse(validate34, instancePath+path178 + key2.replace(/[~/]/g, escaped), 114);
}
else {
if(isLonger(data5, 1000)){
return refuse(validate34, instancePath+path178 + key2.replace(/[~/]/g, escaped), 115);
}
}
}
else {
return refuse(validate34, instancePath+path178 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate34, instancePath+path177, 18);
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
return refuse(validate34, instancePath, 18);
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
for(const key0 in data){
if(!(((((key0 === "path") || (key0 === "owner")) || (key0 === "group")) || (key0 === "mode")) || (key0 === "parents"))){
return refuse(validate35, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate35, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate35, instancePath+path62, 33);
}
}
}
else {
return refuse(validate35, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.owner !== undefined){
let data1 = data.owner;
if(true){
if(isString(data1)){
if(!pattern58.test(data1)){
return refuse(validate35, instancePath+path142, 87);
}
}
else {
return refuse(validate35, instancePath+path142, 1);
}
}
}
else {
}
if(true){
if(data.group !== undefined){
let data2 = data.group;
if(true){
if(isString(data2)){
if(!pattern58.test(data2)){
return refuse(validate35, instancePath+path69, 87);
}
}
else {
return refuse(validate35, instancePath+path69, 1);
}
}
}
else {
}
if(true){
if(data.mode !== undefined){
let data3 = data.mode;
if(!(isInteger(data3))){
return refuse(validate35, instancePath+path137, 3);
}
if(true){
if(isNumber(data3)){
if(data3 > 4095 || isNaN(data3)){
return refuse(validate35, instancePath+path137, 83);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate35, instancePath+path137, 7);
}
}
}
}
}
else {
}
if(true){
if(data.parents !== undefined){
if(typeof data.parents !== "boolean"){
return refuse(validate35, instancePath+"/parents", 28);
}
}
else {
}
}
}
}
}
}
}
}
else {
return refuse(validate35, instancePath, 18);
}
}
validate35.errors = vErrors;
return errors === 0;
}

export const params_dnfModule = validate36;
const schema46 = {};
const pattern106 = new RegExp("^[A-Za-z0-9][\\w.+-]{0,63}$", "u");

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
return refuse(validate36, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern106.test(data0)){
return refuse(validate36, instancePath+path22, 116);
}
}
else {
return refuse(validate36, instancePath+path22, 1);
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
if(true){
if(isString(data1)){
if(!pattern106.test(data1)){
vErrors = noted(vErrors, instancePath+path86, 116);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path86, 1);
errors++;
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
const _errs8 = errors;
if(typeof data1 !== "boolean"){
vErrors = noted(vErrors, instancePath+path86, 28);
errors++;
}
if(false !== data1){
vErrors = noted(vErrors, instancePath+path86, 2);
errors++;
}
var _valid0 = _errs8 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+path86, 10);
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
return refuse(validate36, instancePath, 18);
}
}
validate36.errors = vErrors;
return errors === 0;
}

export const params_dnfRepository = validate37;
const schema47 = {"properties":{"name":0,"urls":0,"metalink":0,"mirrorlist":0,"key":0,"keyFile":0,"trusted":0,"signedMetadata":0,"priority":0,"moduleHotfixes":0}};
const pattern108 = new RegExp("^[A-Za-z0-9][\\w.-]{0,63}$", "u");
const pattern109 = new RegExp("^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$", "u");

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
for(const key0 in data){
if(!(func1.call(schema47.properties, key0))){
return refuse(validate37, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern108.test(data0)){
return refuse(validate37, instancePath+path22, 117);
}
}
else {
return refuse(validate37, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.urls !== undefined){
let data1 = data.urls;
if(true){
if(isArray(data1)){
if(data1.length > 20){
return refuse(validate37, instancePath+path195, 74);
}
else {
if(data1.length < 1){
return refuse(validate37, instancePath+path195, 41);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern109.test(data2)){
return refuse(validate37, instancePath+path196 + i0, 118);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate37, instancePath+path196 + i0, 39);
}
}
}
else {
return refuse(validate37, instancePath+path196 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate37, instancePath+path195, 14);
}
}
}
else {
}
if(true){
if(data.metalink !== undefined){
let data3 = data.metalink;
if(true){
if(isString(data3)){
if(!pattern109.test(data3)){
return refuse(validate37, instancePath+path197, 118);
}
else {
if(isLonger(data3, 1024)){
return refuse(validate37, instancePath+path197, 39);
}
}
}
else {
return refuse(validate37, instancePath+path197, 1);
}
}
}
else {
}
if(true){
if(data.mirrorlist !== undefined){
let data4 = data.mirrorlist;
if(true){
if(isString(data4)){
if(!pattern109.test(data4)){
return refuse(validate37, instancePath+path198, 118);
}
else {
if(isLonger(data4, 1024)){
return refuse(validate37, instancePath+path198, 39);
}
}
}
else {
return refuse(validate37, instancePath+path198, 1);
}
}
}
else {
}
if(true){
if(data.key !== undefined){
let data5 = data.key;
if(true){
if(isString(data5)){
if(!pattern49.test(data5)){
return refuse(validate37, instancePath+path105, 78);
}
else {
if(isLonger(data5, 200000)){
return refuse(validate37, instancePath+path105, 79);
}
}
}
else {
return refuse(validate37, instancePath+path105, 1);
}
}
}
else {
}
if(true){
if(data.keyFile !== undefined){
let data6 = data.keyFile;
if(true){
if(isString(data6)){
if(!pattern41.test(data6)){
return refuse(validate37, instancePath+path132, 70);
}
else {
if(isLonger(data6, 4096)){
return refuse(validate37, instancePath+path132, 33);
}
}
}
else {
return refuse(validate37, instancePath+path132, 1);
}
}
}
else {
}
if(true){
if(data.trusted !== undefined){
let data7 = data.trusted;
if(typeof data7 !== "boolean"){
return refuse(validate37, instancePath+path133, 28);
}
if(true !== data7){
return refuse(validate37, instancePath+path133, 2);
}
}
else {
}
if(true){
if(typeof data.signedMetadata !== "boolean"){
return refuse(validate37, instancePath+"/signedMetadata", 28);
}
if(true){
let data9 = data.priority;
if(!(isInteger(data9))){
return refuse(validate37, instancePath+path199, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 99 || isNaN(data9)){
return refuse(validate37, instancePath+path199, 119);
}
else {
if(data9 < 1 || isNaN(data9)){
return refuse(validate37, instancePath+path199, 5);
}
}
}
}
if(true){
if(typeof data.moduleHotfixes !== "boolean"){
return refuse(validate37, instancePath+"/moduleHotfixes", 28);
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
return refuse(validate37, instancePath, 18);
}
}
validate37.errors = vErrors;
return errors === 0;
}

export const params_dnsRecord = validate38;
const schema48 = {};
const pattern114 = new RegExp("^(\\*\\.)?[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)+$", "u");
const pattern115 = new RegExp("^[^\\p{Cc}]*$", "u");
const pattern116 = new RegExp("^[A-Za-z0-9:][A-Za-z0-9:.-]*$", "u");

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
for(const key0 in data){
if(!(((((((key0 === "name") || (key0 === "type")) || (key0 === "values")) || (key0 === "ttl")) || (key0 === "server")) || (key0 === "port")) || (key0 === "keyFile"))){
return refuse(validate38, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern114.test(data0)){
return refuse(validate38, instancePath+path22, 120);
}
else {
if(isLonger(data0, 253)){
return refuse(validate38, instancePath+path22, 53);
}
}
}
else {
return refuse(validate38, instancePath+path22, 1);
}
}
}
else {
}
if(true){
let data1 = data.type;
if(!isString(data1)){
return refuse(validate38, instancePath+path0, 1);
}
if(!(((((((((data1 === "A") || (data1 === "AAAA")) || (data1 === "CAA")) || (data1 === "CNAME")) || (data1 === "MX")) || (data1 === "NS")) || (data1 === "PTR")) || (data1 === "SRV")) || (data1 === "TXT"))){
return refuse(validate38, instancePath+path0, 49);
}
if(true){
if(data.values !== undefined){
let data2 = data.values;
if(true){
if(isArray(data2)){
if(data2.length > 100){
return refuse(validate38, instancePath+path200, 86);
}
else {
if(data2.length < 1){
return refuse(validate38, instancePath+path200, 41);
}
else {
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
if(true){
if(isString(data3)){
if(!pattern115.test(data3)){
return refuse(validate38, instancePath+path201 + i0, 121);
}
else {
if(isLonger(data3, 4000)){
return refuse(validate38, instancePath+path201 + i0, 122);
}
else {
if(data3.length < 1){
return refuse(validate38, instancePath+path201 + i0, 21);
}
}
}
}
else {
return refuse(validate38, instancePath+path201 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate38, instancePath+path200, 14);
}
}
}
else {
}
if(true){
let data4 = data.ttl;
if(!(isInteger(data4))){
return refuse(validate38, instancePath+path202, 3);
}
if(true){
if(isNumber(data4)){
if(data4 > 2147483647 || isNaN(data4)){
return refuse(validate38, instancePath+path202, 123);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate38, instancePath+path202, 7);
}
}
}
}
if(true){
if(data.server !== undefined){
let data5 = data.server;
if(true){
if(isString(data5)){
if(!pattern116.test(data5)){
return refuse(validate38, instancePath+path203, 124);
}
else {
if(isLonger(data5, 253)){
return refuse(validate38, instancePath+path203, 53);
}
}
}
else {
return refuse(validate38, instancePath+path203, 1);
}
}
}
else {
}
if(true){
let data6 = data.port;
if(!(isInteger(data6))){
return refuse(validate38, instancePath+path57, 3);
}
if(true){
if(isNumber(data6)){
if(data6 > 65535 || isNaN(data6)){
return refuse(validate38, instancePath+path57, 43);
}
else {
if(data6 < 1 || isNaN(data6)){
return refuse(validate38, instancePath+path57, 5);
}
}
}
}
if(true){
if(data.keyFile !== undefined){
let data7 = data.keyFile;
if(true){
if(isString(data7)){
if(!pattern41.test(data7)){
return refuse(validate38, instancePath+path132, 70);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate38, instancePath+path132, 33);
}
}
}
else {
return refuse(validate38, instancePath+path132, 1);
}
}
}
else {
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
return refuse(validate38, instancePath, 18);
}
}
validate38.errors = vErrors;
return errors === 0;
}

export const params_exclusive = validate39;
const schema49 = {};
const pattern119 = new RegExp("^[^/](.*[^/])?$", "u");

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
for(const key0 in data){
if(!((key0 === "path") || (key0 === "except"))){
return refuse(validate39, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate39, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate39, instancePath+path62, 33);
}
}
}
else {
return refuse(validate39, instancePath+path62, 1);
}
}
}
else {
}
if(true){
let data1 = data.except;
if(true){
if(isArray(data1)){
if(data1.length > 1000){
return refuse(validate39, instancePath+path204, 29);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern119.test(data2)){
return refuse(validate39, instancePath+path205 + i0, 125);
}
else {
if(isLonger(data2, 4096)){
return refuse(validate39, instancePath+path205 + i0, 33);
}
else {
if(data2.length < 1){
return refuse(validate39, instancePath+path205 + i0, 21);
}
}
}
}
else {
return refuse(validate39, instancePath+path205 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate39, instancePath+path204, 14);
}
}
}
}
}
}
else {
return refuse(validate39, instancePath, 18);
}
}
validate39.errors = vErrors;
return errors === 0;
}

export const params_file = validate40;
const schema50 = {"properties":{"path":0,"content":0,"encoding":0,"seed":0,"keys":0,"absentKeys":0,"format":0,"lines":0,"blocks":0,"marks":0,"comment":0,"owner":0,"group":0,"mode":0,"keepOwnership":0,"replacesLink":0,"validate":0}};
const pattern121 = new RegExp("^[^\\s#]\\S*( \\S+)*$", "u");
const pattern124 = new RegExp("^[A-Za-z0-9][A-Za-z0-9._:/-]*( [A-Za-z0-9._:/-]+)*$", "u");
const pattern125 = new RegExp("^[^\\s\\w]+$", "u");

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
return refuse(validate40, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate40, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate40, instancePath+path62, 33);
}
}
}
else {
return refuse(validate40, instancePath+path62, 1);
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
if(true){
if(isString(data1)){
if(isLonger(data1, 8000000)){
return refuse(validate40, instancePath+path16, 126);
}
}
else {
return refuse(validate40, instancePath+path16, 1);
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
if(!isString(data2)){
return refuse(validate40, instancePath+path206, 1);
}
if(!((data2 === "utf8") || (data2 === "base64"))){
return refuse(validate40, instancePath+path206, 49);
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.seed !== undefined){
let data3 = data.seed;
const _errs8 = errors;
if(true){
if(isString(data3)){
if(isLonger(data3, 8000000)){
return refuse(validate40, instancePath+path207, 126);
}
}
else {
return refuse(validate40, instancePath+path207, 1);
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
if(true){
if(isTable(data4)){
for(const key1 in data4){
const _errs12 = errors;
if(true){
if(isString(key1)){
if(!pattern121.test(key1)){
vErrors = noted(vErrors, instancePath+path208, 127);
errors++;
}
else {
if(isLonger(key1, 256)){
vErrors = noted(vErrors, instancePath+path208, 50);
errors++;
}
else {
if(key1.length < 1){
vErrors = noted(vErrors, instancePath+path208, 21);
errors++;
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+path208, 1);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path208, 64);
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
if(!isString(data5)){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 1);
errors++;
}
var _valid0 = _errs17 === errors;
valid3 = valid3 || _valid0;
const _errs19 = errors;
if(!(isNumber(data5))){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 17);
errors++;
}
var _valid0 = _errs19 === errors;
valid3 = valid3 || _valid0;
const _errs21 = errors;
if(typeof data5 !== "boolean"){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 28);
errors++;
}
var _valid0 = _errs21 === errors;
valid3 = valid3 || _valid0;
const _errs23 = errors;
if(data5 !== null){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 9);
errors++;
}
var _valid0 = _errs23 === errors;
valid3 = valid3 || _valid0;
const _errs25 = errors;
if(true){
if(!(isArray(data5))){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 14);
errors++;
}
}
var _valid0 = _errs25 === errors;
valid3 = valid3 || _valid0;
const _errs27 = errors;
if(true){
if(isTable(data5)){
for(const key3 in data5){
const _errs29 = errors;
if(!isString(key3)){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 1);
errors++;
}
var valid4 = _errs29 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 64);
errors++;
break;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 18);
errors++;
}
}
var _valid0 = _errs27 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+path209 + key2.replace(/[~/]/g, escaped), 10);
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
return refuse(validate40, instancePath+path208, 18);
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
if(true){
if(isArray(data6)){
if(data6.length > 1000){
return refuse(validate40, instancePath+path210, 29);
}
else {
var valid5 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs34 = errors;
if(true){
if(isString(data7)){
if(!pattern121.test(data7)){
return refuse(validate40, instancePath+path211 + i0, 127);
}
else {
if(isLonger(data7, 256)){
return refuse(validate40, instancePath+path211 + i0, 50);
}
else {
if(data7.length < 1){
return refuse(validate40, instancePath+path211 + i0, 21);
}
}
}
}
else {
return refuse(validate40, instancePath+path211 + i0, 1);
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
return refuse(validate40, instancePath+path210, 14);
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
if(!isString(data8)){
return refuse(validate40, instancePath+path136, 1);
}
if(!((((((data8 === "redis") || (data8 === "equals")) || (data8 === "space")) || (data8 === "ini")) || (data8 === "yaml")) || (data8 === "json"))){
return refuse(validate40, instancePath+path136, 49);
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
if(true){
if(isArray(data9)){
if(data9.length > 1000){
return refuse(validate40, instancePath+path76, 29);
}
else {
var valid6 = true;
const len1 = data9.length;
for(let i1=0; i1<len1; i1++){
let data10 = data9[i1];
const _errs40 = errors;
if(true){
if(isTable(data10)){
const _errs42 = errors;
for(const key4 in data10){
if(!((((((key4 === "line") || (key4 === "match")) || (key4 === "absent")) || (key4 === "after")) || (key4 === "before")) || (key4 === "last"))){
return refuse(validate40, instancePath+path212 + i1, 0);
break;
}
}
if(_errs42 === errors){
if(data10.line !== undefined){
let data11 = data10.line;
const _errs43 = errors;
if(true){
if(isString(data11)){
if(!pattern100.test(data11)){
return refuse(validate40, instancePath+path212 + i1+path213, 114);
}
else {
if(isLonger(data11, 10000)){
return refuse(validate40, instancePath+path212 + i1+path213, 128);
}
}
}
else {
return refuse(validate40, instancePath+path212 + i1+path213, 1);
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
if(true){
if(isString(data12)){
if(isLonger(data12, 1000)){
return refuse(validate40, instancePath+path212 + i1+path214, 115);
}
else {
if(data12.length < 1){
return refuse(validate40, instancePath+path212 + i1+path214, 21);
}
}
}
else {
return refuse(validate40, instancePath+path212 + i1+path214, 1);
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
return refuse(validate40, instancePath+path212 + i1+path30, 28);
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
if(true){
if(isString(data14)){
if(isLonger(data14, 1000)){
return refuse(validate40, instancePath+path212 + i1+path191, 115);
}
else {
if(data14.length < 1){
return refuse(validate40, instancePath+path212 + i1+path191, 21);
}
}
}
else {
return refuse(validate40, instancePath+path212 + i1+path191, 1);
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
if(true){
if(isString(data15)){
if(isLonger(data15, 1000)){
return refuse(validate40, instancePath+path212 + i1+path215, 115);
}
else {
if(data15.length < 1){
return refuse(validate40, instancePath+path212 + i1+path215, 21);
}
}
}
else {
return refuse(validate40, instancePath+path212 + i1+path215, 1);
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
return refuse(validate40, instancePath+path212 + i1+path89, 28);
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
return refuse(validate40, instancePath+path212 + i1, 18);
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
return refuse(validate40, instancePath+path76, 14);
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
if(true){
if(isTable(data17)){
for(const key5 in data17){
const _errs57 = errors;
if(true){
if(isString(key5)){
if(!pattern124.test(key5)){
vErrors = noted(vErrors, instancePath+path216, 129);
errors++;
}
else {
if(isLonger(key5, 100)){
vErrors = noted(vErrors, instancePath+path216, 72);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path216, 1);
errors++;
}
}
var valid8 = _errs57 === errors;
if(!valid8){
vErrors = noted(vErrors, instancePath+path216, 64);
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
if(true){
if(isString(data18)){
if(isLonger(data18, 1000000)){
return refuse(validate40, instancePath+path217 + key6.replace(/[~/]/g, escaped), 130);
}
}
else {
return refuse(validate40, instancePath+path217 + key6.replace(/[~/]/g, escaped), 1);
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
return refuse(validate40, instancePath+path216, 18);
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
if(!isString(data19)){
return refuse(validate40, instancePath+path218, 1);
}
if(!((data19 === "rolecall") || (data19 === "plain"))){
return refuse(validate40, instancePath+path218, 49);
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
if(true){
if(isString(data20)){
if(!pattern125.test(data20)){
return refuse(validate40, instancePath+path219, 131);
}
else {
if(isLonger(data20, 10)){
return refuse(validate40, instancePath+path219, 132);
}
}
}
else {
return refuse(validate40, instancePath+path219, 1);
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
if(true){
if(isString(data21)){
if(!pattern58.test(data21)){
return refuse(validate40, instancePath+path142, 87);
}
}
else {
return refuse(validate40, instancePath+path142, 1);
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
if(true){
if(isString(data22)){
if(!pattern58.test(data22)){
return refuse(validate40, instancePath+path69, 87);
}
}
else {
return refuse(validate40, instancePath+path69, 1);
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
if(!(isInteger(data23))){
return refuse(validate40, instancePath+path137, 3);
}
if(errors === _errs70){
if(isNumber(data23)){
if(data23 > 4095 || isNaN(data23)){
return refuse(validate40, instancePath+path137, 83);
}
else {
if(data23 < 0 || isNaN(data23)){
return refuse(validate40, instancePath+path137, 7);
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
return refuse(validate40, instancePath+"/keepOwnership", 28);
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
return refuse(validate40, instancePath+"/replacesLink", 28);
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
if(true){
if(isArray(data26)){
if(data26.length > 256){
return refuse(validate40, instancePath+path220, 51);
}
else {
if(data26.length < 1){
return refuse(validate40, instancePath+path220, 41);
}
else {
var valid10 = true;
const len2 = data26.length;
for(let i2=0; i2<len2; i2++){
let data27 = data26[i2];
const _errs78 = errors;
if(true){
if(isString(data27)){
if(isLonger(data27, 65536)){
return refuse(validate40, instancePath+path221 + i2, 27);
}
}
else {
return refuse(validate40, instancePath+path221 + i2, 1);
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
return refuse(validate40, instancePath+path220, 14);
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
return refuse(validate40, instancePath, 18);
}
}
validate40.errors = vErrors;
return errors === 0;
}

export const params_filesystem = validate41;
const schema51 = {};
const pattern129 = new RegExp("^[A-Za-z0-9_.-]{1,12}$", "u");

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
for(const key0 in data){
if(!(((((key0 === "device") || (key0 === "type")) || (key0 === "label")) || (key0 === "options")) || (key0 === "grow"))){
return refuse(validate41, instancePath, 0);
break;
}
}
if(true){
if(data.device !== undefined){
let data0 = data.device;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate41, instancePath+path222, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate41, instancePath+path222, 33);
}
}
}
else {
return refuse(validate41, instancePath+path222, 1);
}
}
}
else {
}
if(true){
if(data.type !== undefined){
let data1 = data.type;
if(!isString(data1)){
return refuse(validate41, instancePath+path0, 1);
}
if(!(((data1 === "ext4") || (data1 === "xfs")) || (data1 === "btrfs"))){
return refuse(validate41, instancePath+path0, 49);
}
}
else {
}
if(true){
if(data.label !== undefined){
let data2 = data.label;
if(true){
if(isString(data2)){
if(!pattern129.test(data2)){
return refuse(validate41, instancePath+path223, 133);
}
}
else {
return refuse(validate41, instancePath+path223, 1);
}
}
}
else {
}
if(true){
if(data.options !== undefined){
let data3 = data.options;
if(true){
if(isArray(data3)){
if(data3.length > 256){
return refuse(validate41, instancePath+path153, 51);
}
else {
if(data3.length < 1){
return refuse(validate41, instancePath+path153, 41);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate41, instancePath+path190 + i0, 27);
}
}
else {
return refuse(validate41, instancePath+path190 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate41, instancePath+path153, 14);
}
}
}
else {
}
if(true){
if(data.grow !== undefined){
if(typeof data.grow !== "boolean"){
return refuse(validate41, instancePath+"/grow", 28);
}
}
else {
}
}
}
}
}
}
}
}
else {
return refuse(validate41, instancePath, 18);
}
}
validate41.errors = vErrors;
return errors === 0;
}

export const params_firewall = validate42;
const schema52 = {};
const pattern130 = new RegExp("^[a-z][a-z0-9_]{0,30}$", "u");
const pattern131 = new RegExp("^\\d{1,5}-\\d{1,5}$", "u");
const pattern132 = new RegExp("^(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\\/\\d{1,3})?$", "u");
const pattern133 = new RegExp("^[\\w .,:()/-]+$", "u");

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
return refuse(validate42, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern130.test(data0)){
return refuse(validate42, instancePath+path22, 134);
}
}
else {
return refuse(validate42, instancePath+path22, 1);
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
if(true){
if(isArray(data1)){
if(data1.length > 1000){
return refuse(validate42, instancePath+path224, 29);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(true){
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
return refuse(validate42, instancePath+path225 + i0, 0);
break;
}
}
if(_errs8 === errors){
let data3 = data2.protocol;
const _errs9 = errors;
if(!isString(data3)){
return refuse(validate42, instancePath+path225 + i0+path226, 1);
}
if(!(((data3 === "tcp") || (data3 === "udp")) || (data3 === "any"))){
return refuse(validate42, instancePath+path225 + i0+path226, 49);
}
var valid2 = _errs9 === errors;
if(valid2){
if(data2.ports !== undefined){
let data4 = data2.ports;
const _errs11 = errors;
if(true){
if(isArray(data4)){
if(data4.length > 100){
return refuse(validate42, instancePath+path225 + i0+path71, 86);
}
else {
if(data4.length < 1){
return refuse(validate42, instancePath+path225 + i0+path71, 41);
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
if(!(isInteger(data5))){
vErrors = noted(vErrors, instancePath+path225 + i0+path72 + i1, 3);
errors++;
}
if(errors === _errs15){
if(isNumber(data5)){
if(data5 > 65535 || isNaN(data5)){
vErrors = noted(vErrors, instancePath+path225 + i0+path72 + i1, 43);
errors++;
}
else {
if(data5 < 1 || isNaN(data5)){
vErrors = noted(vErrors, instancePath+path225 + i0+path72 + i1, 5);
errors++;
}
}
}
}
var _valid0 = _errs15 === errors;
valid4 = valid4 || _valid0;
const _errs17 = errors;
if(true){
if(isString(data5)){
if(!pattern131.test(data5)){
vErrors = noted(vErrors, instancePath+path225 + i0+path72 + i1, 135);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path225 + i0+path72 + i1, 1);
errors++;
}
}
var _valid0 = _errs17 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
vErrors = noted(vErrors, instancePath+path225 + i0+path72 + i1, 10);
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
return refuse(validate42, instancePath+path225 + i0+path71, 14);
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
if(true){
if(isArray(data6)){
if(data6.length > 1000){
return refuse(validate42, instancePath+path225 + i0+path227, 29);
}
else {
if(data6.length < 1){
return refuse(validate42, instancePath+path225 + i0+path227, 41);
}
else {
var valid5 = true;
const len2 = data6.length;
for(let i2=0; i2<len2; i2++){
let data7 = data6[i2];
const _errs21 = errors;
if(true){
if(isString(data7)){
if(!pattern132.test(data7)){
return refuse(validate42, instancePath+path225 + i0+path228 + i2, 136);
}
}
else {
return refuse(validate42, instancePath+path225 + i0+path228 + i2, 1);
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
return refuse(validate42, instancePath+path225 + i0+path227, 14);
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
if(!isString(data8)){
return refuse(validate42, instancePath+path225 + i0+path229, 1);
}
if(!(((data8 === "accept") || (data8 === "drop")) || (data8 === "reject"))){
return refuse(validate42, instancePath+path225 + i0+path229, 49);
}
var valid2 = _errs23 === errors;
if(valid2){
if(data2.comment !== undefined){
let data9 = data2.comment;
const _errs25 = errors;
if(true){
if(isString(data9)){
if(!pattern133.test(data9)){
return refuse(validate42, instancePath+path225 + i0+path219, 137);
}
else {
if(isLonger(data9, 100)){
return refuse(validate42, instancePath+path225 + i0+path219, 72);
}
}
}
else {
return refuse(validate42, instancePath+path225 + i0+path219, 1);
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
return refuse(validate42, instancePath+path225 + i0, 18);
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
return refuse(validate42, instancePath+path224, 14);
}
}
var valid0 = _errs4 === errors;
if(valid0){
let data10 = data.egress;
const _errs27 = errors;
if(true){
if(isArray(data10)){
if(data10.length > 1000){
return refuse(validate42, instancePath+path230, 29);
}
else {
var valid6 = true;
const len3 = data10.length;
for(let i3=0; i3<len3; i3++){
let data11 = data10[i3];
const _errs29 = errors;
if(true){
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
return refuse(validate42, instancePath+path231 + i3, 0);
break;
}
}
if(_errs31 === errors){
let data12 = data11.protocol;
const _errs32 = errors;
if(!isString(data12)){
return refuse(validate42, instancePath+path231 + i3+path226, 1);
}
if(!(((data12 === "tcp") || (data12 === "udp")) || (data12 === "any"))){
return refuse(validate42, instancePath+path231 + i3+path226, 49);
}
var valid7 = _errs32 === errors;
if(valid7){
if(data11.ports !== undefined){
let data13 = data11.ports;
const _errs34 = errors;
if(true){
if(isArray(data13)){
if(data13.length > 100){
return refuse(validate42, instancePath+path231 + i3+path71, 86);
}
else {
if(data13.length < 1){
return refuse(validate42, instancePath+path231 + i3+path71, 41);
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
if(!(isInteger(data14))){
vErrors = noted(vErrors, instancePath+path231 + i3+path72 + i4, 3);
errors++;
}
if(errors === _errs38){
if(isNumber(data14)){
if(data14 > 65535 || isNaN(data14)){
vErrors = noted(vErrors, instancePath+path231 + i3+path72 + i4, 43);
errors++;
}
else {
if(data14 < 1 || isNaN(data14)){
vErrors = noted(vErrors, instancePath+path231 + i3+path72 + i4, 5);
errors++;
}
}
}
}
var _valid1 = _errs38 === errors;
valid9 = valid9 || _valid1;
const _errs40 = errors;
if(true){
if(isString(data14)){
if(!pattern131.test(data14)){
vErrors = noted(vErrors, instancePath+path231 + i3+path72 + i4, 135);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path231 + i3+path72 + i4, 1);
errors++;
}
}
var _valid1 = _errs40 === errors;
valid9 = valid9 || _valid1;
if(!valid9){
vErrors = noted(vErrors, instancePath+path231 + i3+path72 + i4, 10);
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
return refuse(validate42, instancePath+path231 + i3+path71, 14);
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
if(true){
if(isArray(data15)){
if(data15.length > 1000){
return refuse(validate42, instancePath+path231 + i3+path227, 29);
}
else {
if(data15.length < 1){
return refuse(validate42, instancePath+path231 + i3+path227, 41);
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
if(true){
if(isString(data16)){
if(!pattern132.test(data16)){
vErrors = noted(vErrors, instancePath+path231 + i3+path228 + i5, 136);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path231 + i3+path228 + i5, 1);
errors++;
}
}
var _valid2 = _errs46 === errors;
valid11 = valid11 || _valid2;
const _errs48 = errors;
if(!isString(data16)){
vErrors = noted(vErrors, instancePath+path231 + i3+path228 + i5, 1);
errors++;
}
if("self" !== data16){
vErrors = noted(vErrors, instancePath+path231 + i3+path228 + i5, 2);
errors++;
}
var _valid2 = _errs48 === errors;
valid11 = valid11 || _valid2;
if(!valid11){
vErrors = noted(vErrors, instancePath+path231 + i3+path228 + i5, 10);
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
return refuse(validate42, instancePath+path231 + i3+path227, 14);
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
if(!isString(data17)){
return refuse(validate42, instancePath+path231 + i3+path229, 1);
}
if(!(((data17 === "accept") || (data17 === "drop")) || (data17 === "reject"))){
return refuse(validate42, instancePath+path231 + i3+path229, 49);
}
var valid7 = _errs50 === errors;
if(valid7){
if(data11.comment !== undefined){
let data18 = data11.comment;
const _errs52 = errors;
if(true){
if(isString(data18)){
if(!pattern133.test(data18)){
return refuse(validate42, instancePath+path231 + i3+path219, 137);
}
else {
if(isLonger(data18, 100)){
return refuse(validate42, instancePath+path231 + i3+path219, 72);
}
}
}
else {
return refuse(validate42, instancePath+path231 + i3+path219, 1);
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
if(true){
if(isString(data19)){
if(!pattern58.test(data19)){
return refuse(validate42, instancePath+path231 + i3+path152, 87);
}
}
else {
return refuse(validate42, instancePath+path231 + i3+path152, 1);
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
return refuse(validate42, instancePath+path231 + i3, 18);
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
return refuse(validate42, instancePath+path230, 14);
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data20 = data.ingressPolicy;
const _errs56 = errors;
if(!isString(data20)){
return refuse(validate42, instancePath+path232, 1);
}
if(!((data20 === "accept") || (data20 === "drop"))){
return refuse(validate42, instancePath+path232, 49);
}
var valid0 = _errs56 === errors;
if(valid0){
if(data.publishedPorts !== undefined){
let data21 = data.publishedPorts;
const _errs58 = errors;
if(!isString(data21)){
return refuse(validate42, instancePath+path233, 1);
}
if(!((data21 === "filter") || (data21 === "open"))){
return refuse(validate42, instancePath+path233, 49);
}
var valid0 = _errs58 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data22 = data.egressPolicy;
const _errs60 = errors;
if(!isString(data22)){
return refuse(validate42, instancePath+path234, 1);
}
if(!((data22 === "accept") || (data22 === "drop"))){
return refuse(validate42, instancePath+path234, 49);
}
var valid0 = _errs60 === errors;
if(valid0){
const _errs62 = errors;
if(typeof data.allowController !== "boolean"){
return refuse(validate42, instancePath+"/allowController", 28);
}
var valid0 = _errs62 === errors;
if(valid0){
let data24 = data.undoAfterMs;
const _errs64 = errors;
if(!(isInteger(data24))){
return refuse(validate42, instancePath+path235, 3);
}
if(errors === _errs64){
if(isNumber(data24)){
if(data24 > 600000 || isNaN(data24)){
return refuse(validate42, instancePath+path235, 15);
}
else {
if(data24 < 10000 || isNaN(data24)){
return refuse(validate42, instancePath+path235, 138);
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
return refuse(validate42, instancePath, 18);
}
}
validate42.errors = vErrors;
return errors === 0;
}

export const params_git = validate43;
const schema53 = {};
const pattern139 = new RegExp("^[^-\\s][^\\n\\r\\0]*$", "u");
const pattern140 = new RegExp("^[\\w][\\w.+/@-]*$", "u");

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
if(!(((((((key0 === "path") || (key0 === "repository")) || (key0 === "ref")) || (key0 === "update")) || (key0 === "depth")) || (key0 === "user")) || (key0 === "environment"))){
return refuse(validate43, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate43, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate43, instancePath+path62, 33);
}
}
}
else {
return refuse(validate43, instancePath+path62, 1);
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
if(true){
if(isString(data1)){
if(!pattern139.test(data1)){
return refuse(validate43, instancePath+path236, 139);
}
else {
if(isLonger(data1, 2048)){
return refuse(validate43, instancePath+path236, 47);
}
}
}
else {
return refuse(validate43, instancePath+path236, 1);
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
if(true){
if(isString(data2)){
if(!pattern140.test(data2)){
return refuse(validate43, instancePath+path237, 140);
}
else {
if(isLonger(data2, 255)){
return refuse(validate43, instancePath+path237, 42);
}
}
}
else {
return refuse(validate43, instancePath+path237, 1);
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.update !== undefined){
const _errs8 = errors;
if(typeof data.update !== "boolean"){
return refuse(validate43, instancePath+"/update", 28);
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.depth !== undefined){
let data4 = data.depth;
const _errs10 = errors;
if(!(isInteger(data4))){
return refuse(validate43, instancePath+path238, 3);
}
if(errors === _errs10){
if(isNumber(data4)){
if(data4 > 9007199254740991 || isNaN(data4)){
return refuse(validate43, instancePath+path238, 4);
}
else {
if(data4 < 1 || isNaN(data4)){
return refuse(validate43, instancePath+path238, 5);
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
if(data.user !== undefined){
let data5 = data.user;
const _errs12 = errors;
if(true){
if(isString(data5)){
if(!pattern58.test(data5)){
return refuse(validate43, instancePath+path152, 87);
}
}
else {
return refuse(validate43, instancePath+path152, 1);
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
if(true){
if(isTable(data6)){
for(const key1 in data6){
const _errs16 = errors;
if(true){
if(isString(key1)){
if(!pattern75.test(key1)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid1 = _errs16 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path177, 64);
errors++;
validate43.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data6){
let data7 = data6[key2];
const _errs19 = errors;
if(true){
if(isString(data7)){
if(isLonger(data7, 65536)){
return refuse(validate43, instancePath+path178 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate43, instancePath+path178 + key2.replace(/[~/]/g, escaped), 1);
}
}
var valid2 = _errs19 === errors;
if(!valid2){
break;
}
}
}
}
else {
return refuse(validate43, instancePath+path177, 18);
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
return refuse(validate43, instancePath, 18);
}
}
validate43.errors = vErrors;
return errors === 0;
}

export const params_group = validate44;
const schema54 = {};
const pattern143 = new RegExp("^[A-Za-z_][A-Za-z0-9_.-]*\\$?$", "u");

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
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "gid")) || (key0 === "system"))){
return refuse(validate44, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern143.test(data0)){
return refuse(validate44, instancePath+path22, 141);
}
else {
if(isLonger(data0, 32)){
return refuse(validate44, instancePath+path22, 142);
}
}
}
else {
return refuse(validate44, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.gid !== undefined){
let data1 = data.gid;
if(!(isInteger(data1))){
return refuse(validate44, instancePath+path239, 3);
}
if(true){
if(isNumber(data1)){
if(data1 > 4294967294 || isNaN(data1)){
return refuse(validate44, instancePath+path239, 143);
}
else {
if(data1 < 0 || isNaN(data1)){
return refuse(validate44, instancePath+path239, 7);
}
}
}
}
}
else {
}
if(true){
if(typeof data.system !== "boolean"){
return refuse(validate44, instancePath+path240, 28);
}
}
}
}
}
}
else {
return refuse(validate44, instancePath, 18);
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
for(const key0 in data){
if(!((((((((key0 === "path") || (key0 === "content")) || (key0 === "apply")) || (key0 === "owner")) || (key0 === "group")) || (key0 === "mode")) || (key0 === "validate")) || (key0 === "undoAfterMs"))){
return refuse(validate45, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate45, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate45, instancePath+path62, 33);
}
}
}
else {
return refuse(validate45, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.content !== undefined){
let data1 = data.content;
if(true){
if(isString(data1)){
if(isLonger(data1, 1000000)){
return refuse(validate45, instancePath+path16, 130);
}
}
else {
return refuse(validate45, instancePath+path16, 1);
}
}
}
else {
}
if(true){
if(data.apply !== undefined){
let data2 = data.apply;
if(true){
if(isArray(data2)){
if(data2.length > 256){
return refuse(validate45, instancePath+path241, 51);
}
else {
if(data2.length < 1){
return refuse(validate45, instancePath+path241, 41);
}
else {
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
if(true){
if(isString(data3)){
if(isLonger(data3, 65536)){
return refuse(validate45, instancePath+path242 + i0, 27);
}
}
else {
return refuse(validate45, instancePath+path242 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate45, instancePath+path241, 14);
}
}
}
else {
}
if(true){
let data4 = data.owner;
if(true){
if(isString(data4)){
if(!pattern58.test(data4)){
return refuse(validate45, instancePath+path142, 87);
}
}
else {
return refuse(validate45, instancePath+path142, 1);
}
}
if(true){
let data5 = data.group;
if(true){
if(isString(data5)){
if(!pattern58.test(data5)){
return refuse(validate45, instancePath+path69, 87);
}
}
else {
return refuse(validate45, instancePath+path69, 1);
}
}
if(true){
let data6 = data.mode;
if(!(isInteger(data6))){
return refuse(validate45, instancePath+path137, 3);
}
if(true){
if(isNumber(data6)){
if(data6 > 4095 || isNaN(data6)){
return refuse(validate45, instancePath+path137, 83);
}
else {
if(data6 < 0 || isNaN(data6)){
return refuse(validate45, instancePath+path137, 7);
}
}
}
}
if(true){
if(data.validate !== undefined){
let data7 = data.validate;
if(true){
if(isArray(data7)){
if(data7.length > 256){
return refuse(validate45, instancePath+path220, 51);
}
else {
if(data7.length < 1){
return refuse(validate45, instancePath+path220, 41);
}
else {
const len1 = data7.length;
for(let i1=0; i1<len1; i1++){
let data8 = data7[i1];
if(true){
if(isString(data8)){
if(isLonger(data8, 65536)){
return refuse(validate45, instancePath+path221 + i1, 27);
}
}
else {
return refuse(validate45, instancePath+path221 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate45, instancePath+path220, 14);
}
}
}
else {
}
if(true){
let data9 = data.undoAfterMs;
if(!(isInteger(data9))){
return refuse(validate45, instancePath+path235, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 600000 || isNaN(data9)){
return refuse(validate45, instancePath+path235, 15);
}
else {
if(data9 < 10000 || isNaN(data9)){
return refuse(validate45, instancePath+path235, 138);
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
return refuse(validate45, instancePath, 18);
}
}
validate45.errors = vErrors;
return errors === 0;
}

export const params_hostname = validate46;
const schema56 = {};
const pattern147 = new RegExp("^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*$", "u");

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
for(const key0 in data){
if(!(key0 === "name")){
return refuse(validate46, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern147.test(data0)){
return refuse(validate46, instancePath+path22, 144);
}
else {
if(isLonger(data0, 64)){
return refuse(validate46, instancePath+path22, 20);
}
}
}
else {
return refuse(validate46, instancePath+path22, 1);
}
}
}
}
}
}
else {
return refuse(validate46, instancePath, 18);
}
}
validate46.errors = vErrors;
return errors === 0;
}

export const params_hostsEntry = validate47;
const schema57 = {};
const pattern148 = new RegExp("^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$", "u");
const pattern149 = new RegExp("^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$", "u");
const pattern150 = new RegExp("^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))$", "u");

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
return refuse(validate47, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern148.test(data0)){
return refuse(validate47, instancePath+path22, 145);
}
else {
if(isLonger(data0, 253)){
return refuse(validate47, instancePath+path22, 53);
}
}
}
else {
return refuse(validate47, instancePath+path22, 1);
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
if(true){
if(errors === _errs8){
if(isString(data1)){
if(!pattern149.test(data1)){
vErrors = noted(vErrors, instancePath+path243, 146);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path243, 1);
errors++;
}
}
}
var _valid1 = _errs8 === errors;
valid2 = valid2 || _valid1;
const _errs10 = errors;
if(true){
if(errors === _errs10){
if(isString(data1)){
if(!pattern150.test(data1)){
vErrors = noted(vErrors, instancePath+path243, 147);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path243, 1);
errors++;
}
}
}
var _valid1 = _errs10 === errors;
valid2 = valid2 || _valid1;
if(!valid2){
vErrors = noted(vErrors, instancePath+path243, 10);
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
if(true){
if(isArray(data1)){
if(data1.length > 16){
vErrors = noted(vErrors, instancePath+path243, 36);
errors++;
}
else {
if(data1.length < 1){
vErrors = noted(vErrors, instancePath+path243, 41);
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
if(true){
if(errors === _errs16){
if(isString(data2)){
if(!pattern149.test(data2)){
vErrors = noted(vErrors, instancePath+path244 + i0, 146);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path244 + i0, 1);
errors++;
}
}
}
var _valid2 = _errs16 === errors;
valid4 = valid4 || _valid2;
const _errs18 = errors;
if(true){
if(errors === _errs18){
if(isString(data2)){
if(!pattern150.test(data2)){
vErrors = noted(vErrors, instancePath+path244 + i0, 147);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path244 + i0, 1);
errors++;
}
}
}
var _valid2 = _errs18 === errors;
valid4 = valid4 || _valid2;
if(!valid4){
vErrors = noted(vErrors, instancePath+path244 + i0, 10);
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
vErrors = noted(vErrors, instancePath+path243, 14);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+path243, 10);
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
if(true){
if(isArray(data3)){
if(data3.length > 50){
return refuse(validate47, instancePath+path245, 77);
}
else {
var valid5 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs22 = errors;
if(true){
if(isString(data4)){
if(!pattern148.test(data4)){
return refuse(validate47, instancePath+path246 + i1, 145);
}
else {
if(isLonger(data4, 253)){
return refuse(validate47, instancePath+path246 + i1, 53);
}
}
}
else {
return refuse(validate47, instancePath+path246 + i1, 1);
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
return refuse(validate47, instancePath+path245, 14);
}
}
var valid0 = _errs20 === errors;
}
}
}
}
}
else {
return refuse(validate47, instancePath, 18);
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
for(const key0 in data){
if(!((key0 === "enabled") || (key0 === "defrag"))){
return refuse(validate48, instancePath, 0);
break;
}
}
if(true){
if(data.enabled !== undefined){
let data0 = data.enabled;
if(!isString(data0)){
return refuse(validate48, instancePath+path247, 1);
}
if(!(((data0 === "always") || (data0 === "madvise")) || (data0 === "never"))){
return refuse(validate48, instancePath+path247, 49);
}
}
else {
}
if(true){
if(data.defrag !== undefined){
let data1 = data.defrag;
if(!isString(data1)){
return refuse(validate48, instancePath+path248, 1);
}
if(!(((((data1 === "always") || (data1 === "defer")) || (data1 === "defer+madvise")) || (data1 === "madvise")) || (data1 === "never"))){
return refuse(validate48, instancePath+path248, 49);
}
}
else {
}
}
}
}
}
else {
return refuse(validate48, instancePath, 18);
}
}
validate48.errors = vErrors;
return errors === 0;
}

export const params_kernelModule = validate49;
const schema59 = {};
const pattern154 = new RegExp("^[A-Za-z0-9_-]{1,64}$", "u");
const pattern156 = new RegExp("^[^\\s\"#\\\\]+$", "u");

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
return refuse(validate49, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern154.test(data0)){
return refuse(validate49, instancePath+path22, 148);
}
}
else {
return refuse(validate49, instancePath+path22, 1);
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
if(true){
if(isTable(data1)){
for(const key1 in data1){
const _errs6 = errors;
if(true){
if(isString(key1)){
if(!pattern154.test(key1)){
vErrors = noted(vErrors, instancePath+path153, 148);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path153, 1);
errors++;
}
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path153, 64);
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
if(true){
if(isString(data2)){
if(!pattern156.test(data2)){
return refuse(validate49, instancePath+path190 + key2.replace(/[~/]/g, escaped), 149);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate49, instancePath+path190 + key2.replace(/[~/]/g, escaped), 39);
}
}
}
else {
return refuse(validate49, instancePath+path190 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate49, instancePath+path153, 18);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.blacklist !== undefined){
const _errs11 = errors;
if(typeof data.blacklist !== "boolean"){
return refuse(validate49, instancePath+"/blacklist", 28);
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
return refuse(validate49, instancePath, 18);
}
}
validate49.errors = vErrors;
return errors === 0;
}

export const params_limits = validate50;
const schema60 = {};
const pattern157 = new RegExp("^([@%]?[A-Za-z_][A-Za-z0-9_.-]*\\$?|[@%]?\\d+(:\\d*)?|[@%]?:\\d+|\\*|%)$", "u");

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
return refuse(validate50, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.domain !== undefined){
let data0 = data.domain;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern157.test(data0)){
return refuse(validate50, instancePath+path249, 150);
}
else {
if(isLonger(data0, 100)){
return refuse(validate50, instancePath+path249, 72);
}
}
}
else {
return refuse(validate50, instancePath+path249, 1);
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
if(true){
if(isTable(data1)){
for(const key1 in data1){
const _errs6 = errors;
if(!isString(key1)){
vErrors = noted(vErrors, instancePath+path250, 1);
errors++;
}
if(!(((((((((((((((((((key1 === "core") || (key1 === "data")) || (key1 === "fsize")) || (key1 === "memlock")) || (key1 === "nofile")) || (key1 === "rss")) || (key1 === "stack")) || (key1 === "cpu")) || (key1 === "nproc")) || (key1 === "as")) || (key1 === "maxlogins")) || (key1 === "maxsyslogins")) || (key1 === "nonewprivs")) || (key1 === "priority")) || (key1 === "locks")) || (key1 === "sigpending")) || (key1 === "msgqueue")) || (key1 === "nice")) || (key1 === "rtprio"))){
vErrors = noted(vErrors, instancePath+path250, 49);
errors++;
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path250, 64);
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
if(!(isInteger(data2))){
vErrors = noted(vErrors, instancePath+path251 + key2.replace(/[~/]/g, escaped), 3);
errors++;
}
if(errors === _errs11){
if(isNumber(data2)){
if(data2 > 9007199254740991 || isNaN(data2)){
vErrors = noted(vErrors, instancePath+path251 + key2.replace(/[~/]/g, escaped), 4);
errors++;
}
else {
if(data2 < -20 || isNaN(data2)){
vErrors = noted(vErrors, instancePath+path251 + key2.replace(/[~/]/g, escaped), 151);
errors++;
}
}
}
}
var _valid0 = _errs11 === errors;
valid3 = valid3 || _valid0;
const _errs13 = errors;
if(!isString(data2)){
vErrors = noted(vErrors, instancePath+path251 + key2.replace(/[~/]/g, escaped), 1);
errors++;
}
if("unlimited" !== data2){
vErrors = noted(vErrors, instancePath+path251 + key2.replace(/[~/]/g, escaped), 2);
errors++;
}
var _valid0 = _errs13 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+path251 + key2.replace(/[~/]/g, escaped), 10);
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
return refuse(validate50, instancePath+path250, 18);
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
if(true){
if(isTable(data3)){
for(const key3 in data3){
const _errs17 = errors;
if(!isString(key3)){
vErrors = noted(vErrors, instancePath+path252, 1);
errors++;
}
if(!(((((((((((((((((((key3 === "core") || (key3 === "data")) || (key3 === "fsize")) || (key3 === "memlock")) || (key3 === "nofile")) || (key3 === "rss")) || (key3 === "stack")) || (key3 === "cpu")) || (key3 === "nproc")) || (key3 === "as")) || (key3 === "maxlogins")) || (key3 === "maxsyslogins")) || (key3 === "nonewprivs")) || (key3 === "priority")) || (key3 === "locks")) || (key3 === "sigpending")) || (key3 === "msgqueue")) || (key3 === "nice")) || (key3 === "rtprio"))){
vErrors = noted(vErrors, instancePath+path252, 49);
errors++;
}
var valid4 = _errs17 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path252, 64);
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
if(!(isInteger(data4))){
vErrors = noted(vErrors, instancePath+path253 + key4.replace(/[~/]/g, escaped), 3);
errors++;
}
if(errors === _errs22){
if(isNumber(data4)){
if(data4 > 9007199254740991 || isNaN(data4)){
vErrors = noted(vErrors, instancePath+path253 + key4.replace(/[~/]/g, escaped), 4);
errors++;
}
else {
if(data4 < -20 || isNaN(data4)){
vErrors = noted(vErrors, instancePath+path253 + key4.replace(/[~/]/g, escaped), 151);
errors++;
}
}
}
}
var _valid1 = _errs22 === errors;
valid6 = valid6 || _valid1;
const _errs24 = errors;
if(!isString(data4)){
vErrors = noted(vErrors, instancePath+path253 + key4.replace(/[~/]/g, escaped), 1);
errors++;
}
if("unlimited" !== data4){
vErrors = noted(vErrors, instancePath+path253 + key4.replace(/[~/]/g, escaped), 2);
errors++;
}
var _valid1 = _errs24 === errors;
valid6 = valid6 || _valid1;
if(!valid6){
vErrors = noted(vErrors, instancePath+path253 + key4.replace(/[~/]/g, escaped), 10);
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
return refuse(validate50, instancePath+path252, 18);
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
return refuse(validate50, instancePath, 18);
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
for(const key0 in data){
if(!(((key0 === "path") || (key0 === "target")) || (key0 === "requireTarget"))){
return refuse(validate51, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate51, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate51, instancePath+path62, 33);
}
}
}
else {
return refuse(validate51, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.target !== undefined){
let data1 = data.target;
if(true){
if(isString(data1)){
if(isLonger(data1, 4095)){
return refuse(validate51, instancePath+path254, 152);
}
else {
if(data1.length < 1){
return refuse(validate51, instancePath+path254, 21);
}
}
}
else {
return refuse(validate51, instancePath+path254, 1);
}
}
}
else {
}
if(true){
if(data.requireTarget !== undefined){
if(typeof data.requireTarget !== "boolean"){
return refuse(validate51, instancePath+"/requireTarget", 28);
}
}
else {
}
}
}
}
}
}
else {
return refuse(validate51, instancePath, 18);
}
}
validate51.errors = vErrors;
return errors === 0;
}

export const params_liveSettings = validate52;
const schema62 = {};

function validate52(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((((data.name === undefined) && (missing0 = "name")) || ((data.expected === undefined) && (missing0 = "expected"))) || ((data.command === undefined) && (missing0 = "command"))) || ((data.waitingFor === undefined) && (missing0 = "waitingFor"))){
return refuse(validate52, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((key0 === "name") || (key0 === "expected")) || (key0 === "command")) || (key0 === "waitingFor")) || (key0 === "user")) || (key0 === "environment"))){
return refuse(validate52, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(isLonger(data0, 200)){
return refuse(validate52, instancePath+path22, 25);
}
else {
if(data0.length < 1){
return refuse(validate52, instancePath+path22, 21);
}
}
}
else {
return refuse(validate52, instancePath+path22, 1);
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expected !== undefined){
let data1 = data.expected;
const _errs4 = errors;
if(true){
if(isTable(data1)){
for(const key1 in data1){
const _errs6 = errors;
if(true){
if(isString(key1)){
if(isLonger(key1, 256)){
vErrors = noted(vErrors, instancePath+path255, 50);
errors++;
}
else {
if(key1.length < 1){
vErrors = noted(vErrors, instancePath+path255, 21);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path255, 1);
errors++;
}
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path255, 64);
errors++;
validate52.errors = vErrors;
return false;
break;
}
}
if(valid1){
for(const key2 in data1){
let data2 = data1[key2];
const _errs9 = errors;
if(true){
if(isString(data2)){
if(isLonger(data2, 65536)){
return refuse(validate52, instancePath+path256 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate52, instancePath+path256 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate52, instancePath+path255, 18);
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
let data3 = data.command;
const _errs11 = errors;
if(true){
if(isArray(data3)){
if(data3.length > 256){
return refuse(validate52, instancePath+path80, 51);
}
else {
if(data3.length < 1){
return refuse(validate52, instancePath+path80, 41);
}
else {
var valid3 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs13 = errors;
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate52, instancePath+path145 + i0, 27);
}
}
else {
return refuse(validate52, instancePath+path145 + i0, 1);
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
return refuse(validate52, instancePath+path80, 14);
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.waitingFor !== undefined){
let data5 = data.waitingFor;
const _errs15 = errors;
if(true){
if(isString(data5)){
if(isLonger(data5, 250)){
return refuse(validate52, instancePath+path257, 30);
}
else {
if(data5.length < 1){
return refuse(validate52, instancePath+path257, 21);
}
}
}
else {
return refuse(validate52, instancePath+path257, 1);
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.user !== undefined){
let data6 = data.user;
const _errs17 = errors;
if(true){
if(isString(data6)){
if(!pattern58.test(data6)){
return refuse(validate52, instancePath+path152, 87);
}
}
else {
return refuse(validate52, instancePath+path152, 1);
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.environment !== undefined){
let data7 = data.environment;
const _errs19 = errors;
if(true){
if(isTable(data7)){
for(const key3 in data7){
const _errs21 = errors;
if(true){
if(isString(key3)){
if(!pattern75.test(key3)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid4 = _errs21 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path177, 64);
errors++;
validate52.errors = vErrors;
return false;
break;
}
}
if(valid4){
for(const key4 in data7){
let data8 = data7[key4];
const _errs24 = errors;
if(true){
if(isString(data8)){
if(isLonger(data8, 65536)){
return refuse(validate52, instancePath+path178 + key4.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate52, instancePath+path178 + key4.replace(/[~/]/g, escaped), 1);
}
}
var valid5 = _errs24 === errors;
if(!valid5){
break;
}
}
}
}
else {
return refuse(validate52, instancePath+path177, 18);
}
}
var valid0 = _errs19 === errors;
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
return refuse(validate52, instancePath, 18);
}
}
validate52.errors = vErrors;
return errors === 0;
}

export const params_locale = validate53;
const schema63 = {};
const pattern161 = new RegExp("^([a-z]{2,3}_[A-Z]{2}(\\.[A-Za-z0-9-]+)?(@[a-z]+)?|C\\.UTF-8)$", "u");
const pattern162 = new RegExp("^[A-Za-z0-9-]+$", "u");

function validate53(data, {instancePath=""}={}){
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
return refuse(validate53, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "charset")) || (key0 === "default"))){
return refuse(validate53, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern161.test(data0)){
return refuse(validate53, instancePath+path22, 153);
}
else {
if(isLonger(data0, 60)){
return refuse(validate53, instancePath+path22, 154);
}
}
}
else {
return refuse(validate53, instancePath+path22, 1);
}
}
}
else {
}
if(true){
let data1 = data.charset;
if(true){
if(isString(data1)){
if(!pattern162.test(data1)){
return refuse(validate53, instancePath+path258, 155);
}
else {
if(isLonger(data1, 30)){
return refuse(validate53, instancePath+path258, 156);
}
}
}
else {
return refuse(validate53, instancePath+path258, 1);
}
}
if(true){
if(typeof data.default !== "boolean"){
return refuse(validate53, instancePath+"/default", 28);
}
}
}
}
}
}
else {
return refuse(validate53, instancePath, 18);
}
}
validate53.errors = vErrors;
return errors === 0;
}

export const params_logRotate = validate54;
const schema64 = {"properties":{"name":0,"paths":0,"every":0,"keep":0,"size":0,"compress":0,"copyTruncate":0,"create":0,"runAs":0,"afterwards":0}};
const pattern164 = new RegExp("^\\/[^\\s\"{}\\\\]+$", "u");
const pattern165 = new RegExp("^\\d{1,12}[kMG]?$", "u");

function validate54(data, {instancePath=""}={}){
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
return refuse(validate54, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(func1.call(schema64.properties, key0))){
return refuse(validate54, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern98.test(data0)){
return refuse(validate54, instancePath+path22, 113);
}
else {
if(isLonger(data0, 100)){
return refuse(validate54, instancePath+path22, 72);
}
}
}
else {
return refuse(validate54, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.paths !== undefined){
let data1 = data.paths;
if(true){
if(isArray(data1)){
if(data1.length > 100){
return refuse(validate54, instancePath+path259, 86);
}
else {
if(data1.length < 1){
return refuse(validate54, instancePath+path259, 41);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern164.test(data2)){
return refuse(validate54, instancePath+path260 + i0, 157);
}
}
else {
return refuse(validate54, instancePath+path260 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate54, instancePath+path259, 14);
}
}
}
else {
}
if(true){
let data3 = data.every;
if(!isString(data3)){
return refuse(validate54, instancePath+path261, 1);
}
if(!(((((data3 === "hourly") || (data3 === "daily")) || (data3 === "weekly")) || (data3 === "monthly")) || (data3 === "yearly"))){
return refuse(validate54, instancePath+path261, 49);
}
if(true){
let data4 = data.keep;
if(!(isInteger(data4))){
return refuse(validate54, instancePath+path139, 3);
}
if(true){
if(isNumber(data4)){
if(data4 > 10000 || isNaN(data4)){
return refuse(validate54, instancePath+path139, 158);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate54, instancePath+path139, 7);
}
}
}
}
if(true){
if(data.size !== undefined){
let data5 = data.size;
if(true){
if(isString(data5)){
if(!pattern165.test(data5)){
return refuse(validate54, instancePath+path90, 159);
}
}
else {
return refuse(validate54, instancePath+path90, 1);
}
}
}
else {
}
if(true){
if(typeof data.compress !== "boolean"){
return refuse(validate54, instancePath+"/compress", 28);
}
if(true){
if(typeof data.copyTruncate !== "boolean"){
return refuse(validate54, instancePath+"/copyTruncate", 28);
}
if(true){
if(data.create !== undefined){
let data8 = data.create;
if(true){
if(isTable(data8)){
let missing1;
if((((data8.mode === undefined) && (missing1 = "mode")) || ((data8.owner === undefined) && (missing1 = "owner"))) || ((data8.group === undefined) && (missing1 = "group"))){
return refuse(validate54, instancePath+path262, lacking(missing1));
}
else {
for(const key1 in data8){
if(!(((key1 === "mode") || (key1 === "owner")) || (key1 === "group"))){
return refuse(validate54, instancePath+path262, 0);
break;
}
}
if(true){
if(data8.mode !== undefined){
let data9 = data8.mode;
if(!(isInteger(data9))){
return refuse(validate54, instancePath+path263, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 4095 || isNaN(data9)){
return refuse(validate54, instancePath+path263, 83);
}
else {
if(data9 < 0 || isNaN(data9)){
return refuse(validate54, instancePath+path263, 7);
}
}
}
}
}
else {
}
if(true){
if(data8.owner !== undefined){
let data10 = data8.owner;
if(true){
if(isString(data10)){
if(!pattern58.test(data10)){
return refuse(validate54, instancePath+path264, 87);
}
}
else {
return refuse(validate54, instancePath+path264, 1);
}
}
}
else {
}
if(true){
if(data8.group !== undefined){
let data11 = data8.group;
if(true){
if(isString(data11)){
if(!pattern58.test(data11)){
return refuse(validate54, instancePath+path265, 87);
}
}
else {
return refuse(validate54, instancePath+path265, 1);
}
}
}
else {
}
}
}
}
}
}
else {
return refuse(validate54, instancePath+path262, 18);
}
}
}
else {
}
if(true){
if(data.runAs !== undefined){
let data12 = data.runAs;
if(true){
if(isTable(data12)){
let missing2;
if(((data12.user === undefined) && (missing2 = "user")) || ((data12.group === undefined) && (missing2 = "group"))){
return refuse(validate54, instancePath+path266, lacking(missing2));
}
else {
for(const key2 in data12){
if(!((key2 === "user") || (key2 === "group"))){
return refuse(validate54, instancePath+path266, 0);
break;
}
}
if(true){
if(data12.user !== undefined){
let data13 = data12.user;
if(true){
if(isString(data13)){
if(!pattern58.test(data13)){
return refuse(validate54, instancePath+path267, 87);
}
}
else {
return refuse(validate54, instancePath+path267, 1);
}
}
}
else {
}
if(true){
if(data12.group !== undefined){
let data14 = data12.group;
if(true){
if(isString(data14)){
if(!pattern58.test(data14)){
return refuse(validate54, instancePath+path268, 87);
}
}
else {
return refuse(validate54, instancePath+path268, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate54, instancePath+path266, 18);
}
}
}
else {
}
if(true){
if(data.afterwards !== undefined){
let data15 = data.afterwards;
if(true){
if(isArray(data15)){
if(data15.length > 50){
return refuse(validate54, instancePath+path269, 77);
}
else {
const len1 = data15.length;
for(let i1=0; i1<len1; i1++){
let data16 = data15[i1];
if(true){
if(isString(data16)){
if(!pattern100.test(data16)){
return refuse(validate54, instancePath+path270 + i1, 114);
}
else {
if(isLonger(data16, 5000)){
return refuse(validate54, instancePath+path270 + i1, 95);
}
}
}
else {
return refuse(validate54, instancePath+path270 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate54, instancePath+path269, 14);
}
}
}
else {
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
return refuse(validate54, instancePath, 18);
}
}
validate54.errors = vErrors;
return errors === 0;
}

export const params_mount = validate55;
const schema65 = {};
const pattern172 = new RegExp("^[^\\s%]+$", "u");
const pattern173 = new RegExp("^[a-z0-9._-]{1,32}$", "u");
const pattern174 = new RegExp("^[^\\s,%]+$", "u");

function validate55(data, {instancePath=""}={}){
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
return refuse(validate55, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((((key0 === "path") || (key0 === "source")) || (key0 === "type")) || (key0 === "options")) || (key0 === "nofail"))){
return refuse(validate55, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate55, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate55, instancePath+path62, 33);
}
}
}
else {
return refuse(validate55, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.source !== undefined){
let data1 = data.source;
if(true){
if(isString(data1)){
if(!pattern172.test(data1)){
return refuse(validate55, instancePath+path113, 160);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate55, instancePath+path113, 33);
}
}
}
else {
return refuse(validate55, instancePath+path113, 1);
}
}
}
else {
}
if(true){
if(data.type !== undefined){
let data2 = data.type;
if(true){
if(isString(data2)){
if(!pattern173.test(data2)){
return refuse(validate55, instancePath+path0, 161);
}
}
else {
return refuse(validate55, instancePath+path0, 1);
}
}
}
else {
}
if(true){
let data3 = data.options;
if(true){
if(isArray(data3)){
if(data3.length > 64){
return refuse(validate55, instancePath+path153, 40);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(!pattern174.test(data4)){
return refuse(validate55, instancePath+path190 + i0, 162);
}
}
else {
return refuse(validate55, instancePath+path190 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate55, instancePath+path153, 14);
}
}
if(true){
if(typeof data.nofail !== "boolean"){
return refuse(validate55, instancePath+"/nofail", 28);
}
}
}
}
}
}
}
}
else {
return refuse(validate55, instancePath, 18);
}
}
validate55.errors = vErrors;
return errors === 0;
}

export const params_mysqlDatabase = validate56;
const schema66 = {};
const pattern175 = new RegExp("^[^\\n\\r\\t\\0]*$", "u");
const pattern176 = new RegExp("^[a-z0-9_]{1,64}$", "u");

function validate56(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate56, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((((key0 === "name") || (key0 === "characterSet")) || (key0 === "collation")) || (key0 === "server"))){
return refuse(validate56, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern175.test(data0)){
return refuse(validate56, instancePath+path22, 163);
}
else {
if(isLonger(data0, 64)){
return refuse(validate56, instancePath+path22, 20);
}
else {
if(data0.length < 1){
return refuse(validate56, instancePath+path22, 21);
}
}
}
}
else {
return refuse(validate56, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.characterSet !== undefined){
let data1 = data.characterSet;
if(true){
if(isString(data1)){
if(!pattern176.test(data1)){
return refuse(validate56, instancePath+path271, 164);
}
}
else {
return refuse(validate56, instancePath+path271, 1);
}
}
}
else {
}
if(true){
if(data.collation !== undefined){
let data2 = data.collation;
if(true){
if(isString(data2)){
if(!pattern176.test(data2)){
return refuse(validate56, instancePath+path272, 164);
}
}
else {
return refuse(validate56, instancePath+path272, 1);
}
}
}
else {
}
if(true){
if(data.server !== undefined){
let data3 = data.server;
if(true){
if(isTable(data3)){
for(const key1 in data3){
if(!(((key1 === "host") || (key1 === "port")) || (key1 === "optionFile"))){
return refuse(validate56, instancePath+path203, 0);
break;
}
}
if(true){
if(data3.host !== undefined){
let data4 = data3.host;
if(true){
if(isString(data4)){
if(isLonger(data4, 255)){
return refuse(validate56, instancePath+path273, 42);
}
else {
if(data4.length < 1){
return refuse(validate56, instancePath+path273, 21);
}
}
}
else {
return refuse(validate56, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data3.port !== undefined){
let data5 = data3.port;
if(!(isInteger(data5))){
return refuse(validate56, instancePath+path274, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 65535 || isNaN(data5)){
return refuse(validate56, instancePath+path274, 43);
}
else {
if(data5 < 1 || isNaN(data5)){
return refuse(validate56, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data3.optionFile !== undefined){
let data6 = data3.optionFile;
if(true){
if(isString(data6)){
if(!pattern41.test(data6)){
return refuse(validate56, instancePath+path275, 70);
}
else {
if(isLonger(data6, 4096)){
return refuse(validate56, instancePath+path275, 33);
}
}
}
else {
return refuse(validate56, instancePath+path275, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate56, instancePath+path203, 18);
}
}
}
else {
}
}
}
}
}
}
}
else {
return refuse(validate56, instancePath, 18);
}
}
validate56.errors = vErrors;
return errors === 0;
}

export const params_mysqlGrant = validate57;
const schema67 = {};
const pattern180 = new RegExp("^[a-z0-9%_.:/-]{1,255}$", "u");
const pattern183 = new RegExp("^(?!USAGE$|GRANT OPTION$|ALL )[A-Z_]+( [A-Z]+){0,3}$", "u");

function validate57(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.from === undefined){
data.from = "localhost";
}
let missing0;
if((((data.user === undefined) && (missing0 = "user")) || ((data.database === undefined) && (missing0 = "database"))) || ((data.privileges === undefined) && (missing0 = "privileges"))){
return refuse(validate57, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((((((key0 === "user") || (key0 === "from")) || (key0 === "database")) || (key0 === "table")) || (key0 === "privileges")) || (key0 === "server"))){
return refuse(validate57, instancePath, 0);
break;
}
}
if(true){
if(data.user !== undefined){
let data0 = data.user;
if(true){
if(isString(data0)){
if(!pattern175.test(data0)){
return refuse(validate57, instancePath+path152, 163);
}
else {
if(isLonger(data0, 80)){
return refuse(validate57, instancePath+path152, 165);
}
else {
if(data0.length < 1){
return refuse(validate57, instancePath+path152, 21);
}
}
}
}
else {
return refuse(validate57, instancePath+path152, 1);
}
}
}
else {
}
if(true){
let data1 = data.from;
if(true){
if(isString(data1)){
if(!pattern180.test(data1)){
return refuse(validate57, instancePath+path163, 166);
}
}
else {
return refuse(validate57, instancePath+path163, 1);
}
}
if(true){
if(data.database !== undefined){
let data2 = data.database;
if(true){
if(isString(data2)){
if(!pattern175.test(data2)){
return refuse(validate57, instancePath+path276, 163);
}
else {
if(isLonger(data2, 64)){
return refuse(validate57, instancePath+path276, 20);
}
else {
if(data2.length < 1){
return refuse(validate57, instancePath+path276, 21);
}
}
}
}
else {
return refuse(validate57, instancePath+path276, 1);
}
}
}
else {
}
if(true){
if(data.table !== undefined){
let data3 = data.table;
if(true){
if(isString(data3)){
if(!pattern175.test(data3)){
return refuse(validate57, instancePath+path277, 163);
}
else {
if(isLonger(data3, 64)){
return refuse(validate57, instancePath+path277, 20);
}
else {
if(data3.length < 1){
return refuse(validate57, instancePath+path277, 21);
}
}
}
}
else {
return refuse(validate57, instancePath+path277, 1);
}
}
}
else {
}
if(true){
if(data.privileges !== undefined){
let data4 = data.privileges;
if(true){
if(isArray(data4)){
if(data4.length > 100){
return refuse(validate57, instancePath+path278, 86);
}
else {
if(data4.length < 1){
return refuse(validate57, instancePath+path278, 41);
}
else {
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
if(true){
if(isString(data5)){
if(!pattern183.test(data5)){
return refuse(validate57, instancePath+path279 + i0, 167);
}
}
else {
return refuse(validate57, instancePath+path279 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate57, instancePath+path278, 14);
}
}
}
else {
}
if(true){
if(data.server !== undefined){
let data6 = data.server;
if(true){
if(isTable(data6)){
for(const key1 in data6){
if(!(((key1 === "host") || (key1 === "port")) || (key1 === "optionFile"))){
return refuse(validate57, instancePath+path203, 0);
break;
}
}
if(true){
if(data6.host !== undefined){
let data7 = data6.host;
if(true){
if(isString(data7)){
if(isLonger(data7, 255)){
return refuse(validate57, instancePath+path273, 42);
}
else {
if(data7.length < 1){
return refuse(validate57, instancePath+path273, 21);
}
}
}
else {
return refuse(validate57, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data6.port !== undefined){
let data8 = data6.port;
if(!(isInteger(data8))){
return refuse(validate57, instancePath+path274, 3);
}
if(true){
if(isNumber(data8)){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate57, instancePath+path274, 43);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate57, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data6.optionFile !== undefined){
let data9 = data6.optionFile;
if(true){
if(isString(data9)){
if(!pattern41.test(data9)){
return refuse(validate57, instancePath+path275, 70);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate57, instancePath+path275, 33);
}
}
}
else {
return refuse(validate57, instancePath+path275, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate57, instancePath+path203, 18);
}
}
}
else {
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
return refuse(validate57, instancePath, 18);
}
}
validate57.errors = vErrors;
return errors === 0;
}

export const params_mysqlUser = validate58;
const schema68 = {};

function validate58(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.from === undefined){
data.from = "localhost";
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate58, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((((key0 === "name") || (key0 === "from")) || (key0 === "password")) || (key0 === "socket")) || (key0 === "server"))){
return refuse(validate58, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern175.test(data0)){
return refuse(validate58, instancePath+path22, 163);
}
else {
if(isLonger(data0, 80)){
return refuse(validate58, instancePath+path22, 165);
}
else {
if(data0.length < 1){
return refuse(validate58, instancePath+path22, 21);
}
}
}
}
else {
return refuse(validate58, instancePath+path22, 1);
}
}
}
else {
}
if(true){
let data1 = data.from;
if(true){
if(isString(data1)){
if(!pattern180.test(data1)){
return refuse(validate58, instancePath+path163, 166);
}
}
else {
return refuse(validate58, instancePath+path163, 1);
}
}
if(true){
if(data.password !== undefined){
let data2 = data.password;
if(true){
if(isString(data2)){
if(isLonger(data2, 256)){
return refuse(validate58, instancePath+path66, 50);
}
else {
if(data2.length < 1){
return refuse(validate58, instancePath+path66, 21);
}
}
}
else {
return refuse(validate58, instancePath+path66, 1);
}
}
}
else {
}
if(true){
if(data.socket !== undefined){
let data3 = data.socket;
if(typeof data3 !== "boolean"){
return refuse(validate58, instancePath+path280, 28);
}
if(true !== data3){
return refuse(validate58, instancePath+path280, 2);
}
}
else {
}
if(true){
if(data.server !== undefined){
let data4 = data.server;
if(true){
if(isTable(data4)){
for(const key1 in data4){
if(!(((key1 === "host") || (key1 === "port")) || (key1 === "optionFile"))){
return refuse(validate58, instancePath+path203, 0);
break;
}
}
if(true){
if(data4.host !== undefined){
let data5 = data4.host;
if(true){
if(isString(data5)){
if(isLonger(data5, 255)){
return refuse(validate58, instancePath+path273, 42);
}
else {
if(data5.length < 1){
return refuse(validate58, instancePath+path273, 21);
}
}
}
else {
return refuse(validate58, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data4.port !== undefined){
let data6 = data4.port;
if(!(isInteger(data6))){
return refuse(validate58, instancePath+path274, 3);
}
if(true){
if(isNumber(data6)){
if(data6 > 65535 || isNaN(data6)){
return refuse(validate58, instancePath+path274, 43);
}
else {
if(data6 < 1 || isNaN(data6)){
return refuse(validate58, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data4.optionFile !== undefined){
let data7 = data4.optionFile;
if(true){
if(isString(data7)){
if(!pattern41.test(data7)){
return refuse(validate58, instancePath+path275, 70);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate58, instancePath+path275, 33);
}
}
}
else {
return refuse(validate58, instancePath+path275, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate58, instancePath+path203, 18);
}
}
}
else {
}
}
}
}
}
}
}
}
else {
return refuse(validate58, instancePath, 18);
}
}
validate58.errors = vErrors;
return errors === 0;
}

export const params_package = validate59;
const schema69 = {"properties":{"name":0,"version":0,"atLeast":0,"newest":0,"absent":0,"replaces":0,"recommends":0,"hold":0,"start":0}};
const pattern188 = new RegExp("^([A-Za-z0-9][\\w+.-]*[\\w+.]|[A-Z])(:[a-z0-9_]+)?$", "u");
const pattern189 = new RegExp("^[A-Za-z0-9._+~^:-]+$", "u");

function validate59(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.start === undefined){
data.start = true;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate59, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(func1.call(schema69.properties, key0))){
return refuse(validate59, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern188.test(data0)){
return refuse(validate59, instancePath+path22, 168);
}
else {
if(isLonger(data0, 200)){
return refuse(validate59, instancePath+path22, 25);
}
}
}
else {
return refuse(validate59, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.version !== undefined){
let data1 = data.version;
if(true){
if(isString(data1)){
if(!pattern189.test(data1)){
return refuse(validate59, instancePath+path23, 169);
}
else {
if(isLonger(data1, 200)){
return refuse(validate59, instancePath+path23, 25);
}
}
}
else {
return refuse(validate59, instancePath+path23, 1);
}
}
}
else {
}
if(true){
if(data.atLeast !== undefined){
let data2 = data.atLeast;
if(true){
if(isString(data2)){
if(!pattern189.test(data2)){
return refuse(validate59, instancePath+path148, 169);
}
else {
if(isLonger(data2, 200)){
return refuse(validate59, instancePath+path148, 25);
}
}
}
else {
return refuse(validate59, instancePath+path148, 1);
}
}
}
else {
}
if(true){
if(data.newest !== undefined){
if(typeof data.newest !== "boolean"){
return refuse(validate59, instancePath+"/newest", 28);
}
}
else {
}
if(true){
if(data.absent !== undefined){
if(typeof data.absent !== "boolean"){
return refuse(validate59, instancePath+path30, 28);
}
}
else {
}
if(true){
if(data.replaces !== undefined){
let data5 = data.replaces;
if(true){
if(isArray(data5)){
if(data5.length > 100){
return refuse(validate59, instancePath+path281, 86);
}
else {
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
let data6 = data5[i0];
if(true){
if(isString(data6)){
if(!pattern188.test(data6)){
return refuse(validate59, instancePath+path282 + i0, 168);
}
else {
if(isLonger(data6, 200)){
return refuse(validate59, instancePath+path282 + i0, 25);
}
}
}
else {
return refuse(validate59, instancePath+path282 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate59, instancePath+path281, 14);
}
}
}
else {
}
if(true){
if(data.recommends !== undefined){
if(typeof data.recommends !== "boolean"){
return refuse(validate59, instancePath+"/recommends", 28);
}
}
else {
}
if(true){
if(data.hold !== undefined){
if(typeof data.hold !== "boolean"){
return refuse(validate59, instancePath+"/hold", 28);
}
}
else {
}
if(true){
if(typeof data.start !== "boolean"){
return refuse(validate59, instancePath+path49, 28);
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
return refuse(validate59, instancePath, 18);
}
}
validate59.errors = vErrors;
return errors === 0;
}

export const params_packageUpdates = validate60;
const schema70 = {};
const pattern192 = new RegExp("^[A-Za-z0-9][\\w+.-]{0,199}$", "u");
const pattern193 = new RegExp("^[A-Za-z0-9][\\w+.-]*$", "u");

function validate60(data, {instancePath=""}={}){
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
for(const key0 in data){
if(!(((key0 === "only") || (key0 === "packages")) || (key0 === "except"))){
return refuse(validate60, instancePath, 0);
break;
}
}
if(true){
let data0 = data.only;
if(!isString(data0)){
return refuse(validate60, instancePath+path283, 1);
}
if(!((data0 === "all") || (data0 === "security"))){
return refuse(validate60, instancePath+path283, 49);
}
if(true){
if(data.packages !== undefined){
let data1 = data.packages;
if(true){
if(isArray(data1)){
if(data1.length > 1000){
return refuse(validate60, instancePath+path27, 29);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern192.test(data2)){
return refuse(validate60, instancePath+path48 + i0, 170);
}
}
else {
return refuse(validate60, instancePath+path48 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate60, instancePath+path27, 14);
}
}
}
else {
}
if(true){
let data3 = data.except;
if(true){
if(isArray(data3)){
if(data3.length > 1000){
return refuse(validate60, instancePath+path204, 29);
}
else {
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
if(true){
if(isString(data4)){
if(!pattern193.test(data4)){
return refuse(validate60, instancePath+path205 + i1, 171);
}
else {
if(isLonger(data4, 200)){
return refuse(validate60, instancePath+path205 + i1, 25);
}
}
}
else {
return refuse(validate60, instancePath+path205 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate60, instancePath+path204, 14);
}
}
}
}
}
}
else {
return refuse(validate60, instancePath, 18);
}
}
validate60.errors = vErrors;
return errors === 0;
}

export const params_postgresDatabase = validate61;
const schema71 = {};
const pattern196 = new RegExp("^[A-Z][A-Z0-9_]{1,20}$", "u");

function validate61(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate61, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((((((key0 === "name") || (key0 === "owner")) || (key0 === "changeOwner")) || (key0 === "encoding")) || (key0 === "locale")) || (key0 === "server"))){
return refuse(validate61, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern84.test(data0)){
return refuse(validate61, instancePath+path22, 106);
}
else {
if(isLonger(data0, 63)){
return refuse(validate61, instancePath+path22, 172);
}
else {
if(data0.length < 1){
return refuse(validate61, instancePath+path22, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.owner !== undefined){
let data1 = data.owner;
if(true){
if(isString(data1)){
if(!pattern84.test(data1)){
return refuse(validate61, instancePath+path142, 106);
}
else {
if(isLonger(data1, 63)){
return refuse(validate61, instancePath+path142, 172);
}
else {
if(data1.length < 1){
return refuse(validate61, instancePath+path142, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path142, 1);
}
}
}
else {
}
if(true){
if(data.changeOwner !== undefined){
if(typeof data.changeOwner !== "boolean"){
return refuse(validate61, instancePath+"/changeOwner", 28);
}
}
else {
}
if(true){
if(data.encoding !== undefined){
let data3 = data.encoding;
if(true){
if(isString(data3)){
if(!pattern196.test(data3)){
return refuse(validate61, instancePath+path206, 173);
}
}
else {
return refuse(validate61, instancePath+path206, 1);
}
}
}
else {
}
if(true){
if(data.locale !== undefined){
let data4 = data.locale;
if(true){
if(isString(data4)){
if(!pattern84.test(data4)){
return refuse(validate61, instancePath+path284, 106);
}
else {
if(isLonger(data4, 63)){
return refuse(validate61, instancePath+path284, 172);
}
else {
if(data4.length < 1){
return refuse(validate61, instancePath+path284, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path284, 1);
}
}
}
else {
}
if(true){
if(data.server !== undefined){
let data5 = data.server;
if(true){
if(isTable(data5)){
for(const key1 in data5){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate61, instancePath+path203, 0);
break;
}
}
if(true){
if(data5.host !== undefined){
let data6 = data5.host;
if(true){
if(isString(data6)){
if(isLonger(data6, 255)){
return refuse(validate61, instancePath+path273, 42);
}
else {
if(data6.length < 1){
return refuse(validate61, instancePath+path273, 21);
}
}
}
else {
return refuse(validate61, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data5.port !== undefined){
let data7 = data5.port;
if(!(isInteger(data7))){
return refuse(validate61, instancePath+path274, 3);
}
if(true){
if(isNumber(data7)){
if(data7 > 65535 || isNaN(data7)){
return refuse(validate61, instancePath+path274, 43);
}
else {
if(data7 < 1 || isNaN(data7)){
return refuse(validate61, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data5.user !== undefined){
let data8 = data5.user;
if(true){
if(isString(data8)){
if(!pattern84.test(data8)){
return refuse(validate61, instancePath+path285, 106);
}
else {
if(isLonger(data8, 63)){
return refuse(validate61, instancePath+path285, 172);
}
else {
if(data8.length < 1){
return refuse(validate61, instancePath+path285, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path285, 1);
}
}
}
else {
}
if(true){
if(data5.passwordFile !== undefined){
let data9 = data5.passwordFile;
if(true){
if(isString(data9)){
if(!pattern41.test(data9)){
return refuse(validate61, instancePath+path286, 70);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate61, instancePath+path286, 33);
}
}
}
else {
return refuse(validate61, instancePath+path286, 1);
}
}
}
else {
}
if(true){
if(data5.sslMode !== undefined){
let data10 = data5.sslMode;
if(!isString(data10)){
return refuse(validate61, instancePath+path287, 1);
}
if(!(((((data10 === "disable") || (data10 === "prefer")) || (data10 === "require")) || (data10 === "verify-ca")) || (data10 === "verify-full"))){
return refuse(validate61, instancePath+path287, 49);
}
}
else {
}
if(true){
if(data5.authority !== undefined){
let data11 = data5.authority;
if(true){
if(isString(data11)){
if(!pattern41.test(data11)){
return refuse(validate61, instancePath+path288, 70);
}
else {
if(isLonger(data11, 4096)){
return refuse(validate61, instancePath+path288, 33);
}
}
}
else {
return refuse(validate61, instancePath+path288, 1);
}
}
}
else {
}
if(true){
if(data5.service !== undefined){
let data12 = data5.service;
if(true){
if(isString(data12)){
if(!pattern84.test(data12)){
return refuse(validate61, instancePath+path289, 106);
}
else {
if(isLonger(data12, 63)){
return refuse(validate61, instancePath+path289, 172);
}
else {
if(data12.length < 1){
return refuse(validate61, instancePath+path289, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path289, 1);
}
}
}
else {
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
return refuse(validate61, instancePath+path203, 18);
}
}
}
else {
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
return refuse(validate61, instancePath, 18);
}
}
validate61.errors = vErrors;
return errors === 0;
}

export const params_postgresExtension = validate62;
const schema72 = {};

function validate62(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.database === undefined) && (missing0 = "database"))){
return refuse(validate62, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((((key0 === "name") || (key0 === "database")) || (key0 === "version")) || (key0 === "server"))){
return refuse(validate62, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern84.test(data0)){
return refuse(validate62, instancePath+path22, 106);
}
else {
if(isLonger(data0, 63)){
return refuse(validate62, instancePath+path22, 172);
}
else {
if(data0.length < 1){
return refuse(validate62, instancePath+path22, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.database !== undefined){
let data1 = data.database;
if(true){
if(isString(data1)){
if(!pattern84.test(data1)){
return refuse(validate62, instancePath+path276, 106);
}
else {
if(isLonger(data1, 63)){
return refuse(validate62, instancePath+path276, 172);
}
else {
if(data1.length < 1){
return refuse(validate62, instancePath+path276, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path276, 1);
}
}
}
else {
}
if(true){
if(data.version !== undefined){
let data2 = data.version;
if(true){
if(isString(data2)){
if(!pattern84.test(data2)){
return refuse(validate62, instancePath+path23, 106);
}
else {
if(isLonger(data2, 63)){
return refuse(validate62, instancePath+path23, 172);
}
else {
if(data2.length < 1){
return refuse(validate62, instancePath+path23, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path23, 1);
}
}
}
else {
}
if(true){
if(data.server !== undefined){
let data3 = data.server;
if(true){
if(isTable(data3)){
for(const key1 in data3){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate62, instancePath+path203, 0);
break;
}
}
if(true){
if(data3.host !== undefined){
let data4 = data3.host;
if(true){
if(isString(data4)){
if(isLonger(data4, 255)){
return refuse(validate62, instancePath+path273, 42);
}
else {
if(data4.length < 1){
return refuse(validate62, instancePath+path273, 21);
}
}
}
else {
return refuse(validate62, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data3.port !== undefined){
let data5 = data3.port;
if(!(isInteger(data5))){
return refuse(validate62, instancePath+path274, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 65535 || isNaN(data5)){
return refuse(validate62, instancePath+path274, 43);
}
else {
if(data5 < 1 || isNaN(data5)){
return refuse(validate62, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data3.user !== undefined){
let data6 = data3.user;
if(true){
if(isString(data6)){
if(!pattern84.test(data6)){
return refuse(validate62, instancePath+path285, 106);
}
else {
if(isLonger(data6, 63)){
return refuse(validate62, instancePath+path285, 172);
}
else {
if(data6.length < 1){
return refuse(validate62, instancePath+path285, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path285, 1);
}
}
}
else {
}
if(true){
if(data3.passwordFile !== undefined){
let data7 = data3.passwordFile;
if(true){
if(isString(data7)){
if(!pattern41.test(data7)){
return refuse(validate62, instancePath+path286, 70);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate62, instancePath+path286, 33);
}
}
}
else {
return refuse(validate62, instancePath+path286, 1);
}
}
}
else {
}
if(true){
if(data3.sslMode !== undefined){
let data8 = data3.sslMode;
if(!isString(data8)){
return refuse(validate62, instancePath+path287, 1);
}
if(!(((((data8 === "disable") || (data8 === "prefer")) || (data8 === "require")) || (data8 === "verify-ca")) || (data8 === "verify-full"))){
return refuse(validate62, instancePath+path287, 49);
}
}
else {
}
if(true){
if(data3.authority !== undefined){
let data9 = data3.authority;
if(true){
if(isString(data9)){
if(!pattern41.test(data9)){
return refuse(validate62, instancePath+path288, 70);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate62, instancePath+path288, 33);
}
}
}
else {
return refuse(validate62, instancePath+path288, 1);
}
}
}
else {
}
if(true){
if(data3.service !== undefined){
let data10 = data3.service;
if(true){
if(isString(data10)){
if(!pattern84.test(data10)){
return refuse(validate62, instancePath+path289, 106);
}
else {
if(isLonger(data10, 63)){
return refuse(validate62, instancePath+path289, 172);
}
else {
if(data10.length < 1){
return refuse(validate62, instancePath+path289, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path289, 1);
}
}
}
else {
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
return refuse(validate62, instancePath+path203, 18);
}
}
}
else {
}
}
}
}
}
}
}
else {
return refuse(validate62, instancePath, 18);
}
}
validate62.errors = vErrors;
return errors === 0;
}

export const params_postgresGrant = validate63;
const schema73 = {};

function validate63(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.schema === undefined){
data.schema = "public";
}
let missing0;
if((data.user === undefined) && (missing0 = "user")){
return refuse(validate63, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((((((key0 === "user") || (key0 === "privilege")) || (key0 === "on")) || (key0 === "database")) || (key0 === "schema")) || (key0 === "role")) || (key0 === "server"))){
return refuse(validate63, instancePath, 0);
break;
}
}
if(true){
if(data.user !== undefined){
let data0 = data.user;
if(true){
if(isString(data0)){
if(!pattern84.test(data0)){
return refuse(validate63, instancePath+path152, 106);
}
else {
if(isLonger(data0, 63)){
return refuse(validate63, instancePath+path152, 172);
}
else {
if(data0.length < 1){
return refuse(validate63, instancePath+path152, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path152, 1);
}
}
}
else {
}
if(true){
if(data.privilege !== undefined){
let data1 = data.privilege;
if(!isString(data1)){
return refuse(validate63, instancePath+path290, 1);
}
if(!(((((((((((data1 === "CONNECT") || (data1 === "CREATE")) || (data1 === "TEMPORARY")) || (data1 === "USAGE")) || (data1 === "SELECT")) || (data1 === "INSERT")) || (data1 === "UPDATE")) || (data1 === "DELETE")) || (data1 === "TRUNCATE")) || (data1 === "REFERENCES")) || (data1 === "TRIGGER"))){
return refuse(validate63, instancePath+path290, 49);
}
}
else {
}
if(true){
if(data.on !== undefined){
let data2 = data.on;
if(!isString(data2)){
return refuse(validate63, instancePath+path291, 1);
}
if(!((((data2 === "database") || (data2 === "schema")) || (data2 === "tables")) || (data2 === "sequences"))){
return refuse(validate63, instancePath+path291, 49);
}
}
else {
}
if(true){
if(data.database !== undefined){
let data3 = data.database;
if(true){
if(isString(data3)){
if(!pattern84.test(data3)){
return refuse(validate63, instancePath+path276, 106);
}
else {
if(isLonger(data3, 63)){
return refuse(validate63, instancePath+path276, 172);
}
else {
if(data3.length < 1){
return refuse(validate63, instancePath+path276, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path276, 1);
}
}
}
else {
}
if(true){
let data4 = data.schema;
if(true){
if(isString(data4)){
if(!pattern84.test(data4)){
return refuse(validate63, instancePath+path98, 106);
}
else {
if(isLonger(data4, 63)){
return refuse(validate63, instancePath+path98, 172);
}
else {
if(data4.length < 1){
return refuse(validate63, instancePath+path98, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path98, 1);
}
}
if(true){
if(data.role !== undefined){
let data5 = data.role;
if(true){
if(isString(data5)){
if(!pattern84.test(data5)){
return refuse(validate63, instancePath+path292, 106);
}
else {
if(isLonger(data5, 63)){
return refuse(validate63, instancePath+path292, 172);
}
else {
if(data5.length < 1){
return refuse(validate63, instancePath+path292, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path292, 1);
}
}
}
else {
}
if(true){
if(data.server !== undefined){
let data6 = data.server;
if(true){
if(isTable(data6)){
for(const key1 in data6){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate63, instancePath+path203, 0);
break;
}
}
if(true){
if(data6.host !== undefined){
let data7 = data6.host;
if(true){
if(isString(data7)){
if(isLonger(data7, 255)){
return refuse(validate63, instancePath+path273, 42);
}
else {
if(data7.length < 1){
return refuse(validate63, instancePath+path273, 21);
}
}
}
else {
return refuse(validate63, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data6.port !== undefined){
let data8 = data6.port;
if(!(isInteger(data8))){
return refuse(validate63, instancePath+path274, 3);
}
if(true){
if(isNumber(data8)){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate63, instancePath+path274, 43);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate63, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data6.user !== undefined){
let data9 = data6.user;
if(true){
if(isString(data9)){
if(!pattern84.test(data9)){
return refuse(validate63, instancePath+path285, 106);
}
else {
if(isLonger(data9, 63)){
return refuse(validate63, instancePath+path285, 172);
}
else {
if(data9.length < 1){
return refuse(validate63, instancePath+path285, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path285, 1);
}
}
}
else {
}
if(true){
if(data6.passwordFile !== undefined){
let data10 = data6.passwordFile;
if(true){
if(isString(data10)){
if(!pattern41.test(data10)){
return refuse(validate63, instancePath+path286, 70);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate63, instancePath+path286, 33);
}
}
}
else {
return refuse(validate63, instancePath+path286, 1);
}
}
}
else {
}
if(true){
if(data6.sslMode !== undefined){
let data11 = data6.sslMode;
if(!isString(data11)){
return refuse(validate63, instancePath+path287, 1);
}
if(!(((((data11 === "disable") || (data11 === "prefer")) || (data11 === "require")) || (data11 === "verify-ca")) || (data11 === "verify-full"))){
return refuse(validate63, instancePath+path287, 49);
}
}
else {
}
if(true){
if(data6.authority !== undefined){
let data12 = data6.authority;
if(true){
if(isString(data12)){
if(!pattern41.test(data12)){
return refuse(validate63, instancePath+path288, 70);
}
else {
if(isLonger(data12, 4096)){
return refuse(validate63, instancePath+path288, 33);
}
}
}
else {
return refuse(validate63, instancePath+path288, 1);
}
}
}
else {
}
if(true){
if(data6.service !== undefined){
let data13 = data6.service;
if(true){
if(isString(data13)){
if(!pattern84.test(data13)){
return refuse(validate63, instancePath+path289, 106);
}
else {
if(isLonger(data13, 63)){
return refuse(validate63, instancePath+path289, 172);
}
else {
if(data13.length < 1){
return refuse(validate63, instancePath+path289, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path289, 1);
}
}
}
else {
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
return refuse(validate63, instancePath+path203, 18);
}
}
}
else {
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
return refuse(validate63, instancePath, 18);
}
}
validate63.errors = vErrors;
return errors === 0;
}

export const params_postgresUser = validate64;
const schema74 = {};

function validate64(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.login === undefined){
data.login = true;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate64, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((((((key0 === "name") || (key0 === "password")) || (key0 === "login")) || (key0 === "superuser")) || (key0 === "createDatabases")) || (key0 === "replication")) || (key0 === "server"))){
return refuse(validate64, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern84.test(data0)){
return refuse(validate64, instancePath+path22, 106);
}
else {
if(isLonger(data0, 63)){
return refuse(validate64, instancePath+path22, 172);
}
else {
if(data0.length < 1){
return refuse(validate64, instancePath+path22, 21);
}
}
}
}
else {
return refuse(validate64, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.password !== undefined){
let data1 = data.password;
if(true){
if(isString(data1)){
if(isLonger(data1, 1024)){
return refuse(validate64, instancePath+path66, 39);
}
else {
if(data1.length < 1){
return refuse(validate64, instancePath+path66, 21);
}
}
}
else {
return refuse(validate64, instancePath+path66, 1);
}
}
}
else {
}
if(true){
if(typeof data.login !== "boolean"){
return refuse(validate64, instancePath+"/login", 28);
}
if(true){
if(data.superuser !== undefined){
if(typeof data.superuser !== "boolean"){
return refuse(validate64, instancePath+"/superuser", 28);
}
}
else {
}
if(true){
if(data.createDatabases !== undefined){
if(typeof data.createDatabases !== "boolean"){
return refuse(validate64, instancePath+"/createDatabases", 28);
}
}
else {
}
if(true){
if(data.replication !== undefined){
if(typeof data.replication !== "boolean"){
return refuse(validate64, instancePath+"/replication", 28);
}
}
else {
}
if(true){
if(data.server !== undefined){
let data6 = data.server;
if(true){
if(isTable(data6)){
for(const key1 in data6){
if(!(((((((key1 === "host") || (key1 === "port")) || (key1 === "user")) || (key1 === "passwordFile")) || (key1 === "sslMode")) || (key1 === "authority")) || (key1 === "service"))){
return refuse(validate64, instancePath+path203, 0);
break;
}
}
if(true){
if(data6.host !== undefined){
let data7 = data6.host;
if(true){
if(isString(data7)){
if(isLonger(data7, 255)){
return refuse(validate64, instancePath+path273, 42);
}
else {
if(data7.length < 1){
return refuse(validate64, instancePath+path273, 21);
}
}
}
else {
return refuse(validate64, instancePath+path273, 1);
}
}
}
else {
}
if(true){
if(data6.port !== undefined){
let data8 = data6.port;
if(!(isInteger(data8))){
return refuse(validate64, instancePath+path274, 3);
}
if(true){
if(isNumber(data8)){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate64, instancePath+path274, 43);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate64, instancePath+path274, 5);
}
}
}
}
}
else {
}
if(true){
if(data6.user !== undefined){
let data9 = data6.user;
if(true){
if(isString(data9)){
if(!pattern84.test(data9)){
return refuse(validate64, instancePath+path285, 106);
}
else {
if(isLonger(data9, 63)){
return refuse(validate64, instancePath+path285, 172);
}
else {
if(data9.length < 1){
return refuse(validate64, instancePath+path285, 21);
}
}
}
}
else {
return refuse(validate64, instancePath+path285, 1);
}
}
}
else {
}
if(true){
if(data6.passwordFile !== undefined){
let data10 = data6.passwordFile;
if(true){
if(isString(data10)){
if(!pattern41.test(data10)){
return refuse(validate64, instancePath+path286, 70);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate64, instancePath+path286, 33);
}
}
}
else {
return refuse(validate64, instancePath+path286, 1);
}
}
}
else {
}
if(true){
if(data6.sslMode !== undefined){
let data11 = data6.sslMode;
if(!isString(data11)){
return refuse(validate64, instancePath+path287, 1);
}
if(!(((((data11 === "disable") || (data11 === "prefer")) || (data11 === "require")) || (data11 === "verify-ca")) || (data11 === "verify-full"))){
return refuse(validate64, instancePath+path287, 49);
}
}
else {
}
if(true){
if(data6.authority !== undefined){
let data12 = data6.authority;
if(true){
if(isString(data12)){
if(!pattern41.test(data12)){
return refuse(validate64, instancePath+path288, 70);
}
else {
if(isLonger(data12, 4096)){
return refuse(validate64, instancePath+path288, 33);
}
}
}
else {
return refuse(validate64, instancePath+path288, 1);
}
}
}
else {
}
if(true){
if(data6.service !== undefined){
let data13 = data6.service;
if(true){
if(isString(data13)){
if(!pattern84.test(data13)){
return refuse(validate64, instancePath+path289, 106);
}
else {
if(isLonger(data13, 63)){
return refuse(validate64, instancePath+path289, 172);
}
else {
if(data13.length < 1){
return refuse(validate64, instancePath+path289, 21);
}
}
}
}
else {
return refuse(validate64, instancePath+path289, 1);
}
}
}
else {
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
return refuse(validate64, instancePath+path203, 18);
}
}
}
else {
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
return refuse(validate64, instancePath, 18);
}
}
validate64.errors = vErrors;
return errors === 0;
}

export const params_pythonEnv = validate65;
const schema75 = {};

function validate65(data, {instancePath=""}={}){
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
return refuse(validate65, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((((key0 === "path") || (key0 === "packages")) || (key0 === "requirements")) || (key0 === "python")) || (key0 === "user")) || (key0 === "environment"))){
return refuse(validate65, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.path !== undefined){
let data0 = data.path;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
return refuse(validate65, instancePath+path62, 70);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate65, instancePath+path62, 33);
}
}
}
else {
return refuse(validate65, instancePath+path62, 1);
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
if(true){
if(isArray(data1)){
if(data1.length > 200){
return refuse(validate65, instancePath+path27, 23);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(true){
if(isString(data2)){
if(!pattern139.test(data2)){
return refuse(validate65, instancePath+path48 + i0, 139);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate65, instancePath+path48 + i0, 39);
}
}
}
else {
return refuse(validate65, instancePath+path48 + i0, 1);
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
return refuse(validate65, instancePath+path27, 14);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.requirements !== undefined){
let data3 = data.requirements;
const _errs8 = errors;
if(true){
if(isString(data3)){
if(!pattern41.test(data3)){
return refuse(validate65, instancePath+path293, 70);
}
else {
if(isLonger(data3, 4096)){
return refuse(validate65, instancePath+path293, 33);
}
}
}
else {
return refuse(validate65, instancePath+path293, 1);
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
if(true){
if(isString(data4)){
if(!pattern41.test(data4)){
return refuse(validate65, instancePath+path294, 70);
}
else {
if(isLonger(data4, 4096)){
return refuse(validate65, instancePath+path294, 33);
}
}
}
else {
return refuse(validate65, instancePath+path294, 1);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.user !== undefined){
let data5 = data.user;
const _errs12 = errors;
if(true){
if(isString(data5)){
if(!pattern58.test(data5)){
return refuse(validate65, instancePath+path152, 87);
}
}
else {
return refuse(validate65, instancePath+path152, 1);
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
if(true){
if(isTable(data6)){
for(const key1 in data6){
const _errs16 = errors;
if(true){
if(isString(key1)){
if(!pattern75.test(key1)){
vErrors = noted(vErrors, instancePath+path177, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path177, 1);
errors++;
}
}
var valid2 = _errs16 === errors;
if(!valid2){
vErrors = noted(vErrors, instancePath+path177, 64);
errors++;
validate65.errors = vErrors;
return false;
break;
}
}
if(valid2){
for(const key2 in data6){
let data7 = data6[key2];
const _errs19 = errors;
if(true){
if(isString(data7)){
if(isLonger(data7, 65536)){
return refuse(validate65, instancePath+path178 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate65, instancePath+path178 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate65, instancePath+path177, 18);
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
return refuse(validate65, instancePath, 18);
}
}
validate65.errors = vErrors;
return errors === 0;
}

export const params_reboot = validate66;
const schema76 = {};
const pattern228 = new RegExp("^[A-Za-z0-9][\\w .:+-]*$", "u");

function validate66(data, {instancePath=""}={}){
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
return refuse(validate66, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((((key0 === "name") || (key0 === "when")) || (key0 === "path")) || (key0 === "command")) || (key0 === "quietWithinMs"))){
return refuse(validate66, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern228.test(data0)){
return refuse(validate66, instancePath+path22, 174);
}
else {
if(isLonger(data0, 200)){
return refuse(validate66, instancePath+path22, 25);
}
}
}
else {
return refuse(validate66, instancePath+path22, 1);
}
}
}
else {
}
if(true){
let data1 = data.when;
if(!isString(data1)){
return refuse(validate66, instancePath+path295, 1);
}
if(!((data1 === "required") || (data1 === "once"))){
return refuse(validate66, instancePath+path295, 49);
}
if(true){
if(data.path !== undefined){
let data2 = data.path;
if(true){
if(isString(data2)){
if(!pattern41.test(data2)){
return refuse(validate66, instancePath+path62, 70);
}
else {
if(isLonger(data2, 4096)){
return refuse(validate66, instancePath+path62, 33);
}
}
}
else {
return refuse(validate66, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.command !== undefined){
let data3 = data.command;
if(true){
if(isArray(data3)){
if(data3.length > 256){
return refuse(validate66, instancePath+path80, 51);
}
else {
if(data3.length < 1){
return refuse(validate66, instancePath+path80, 41);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate66, instancePath+path145 + i0, 27);
}
}
else {
return refuse(validate66, instancePath+path145 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate66, instancePath+path80, 14);
}
}
}
else {
}
if(true){
let data5 = data.quietWithinMs;
if(!(isInteger(data5))){
return refuse(validate66, instancePath+path296, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 86400000 || isNaN(data5)){
return refuse(validate66, instancePath+path296, 57);
}
else {
if(data5 < 0 || isNaN(data5)){
return refuse(validate66, instancePath+path296, 7);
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
return refuse(validate66, instancePath, 18);
}
}
validate66.errors = vErrors;
return errors === 0;
}

export const params_selinuxBoolean = validate67;
const schema77 = {};
const pattern230 = new RegExp("^[A-Za-z]\\w{0,127}$", "u");

function validate67(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.on === undefined){
data.on = true;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate67, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((key0 === "name") || (key0 === "on"))){
return refuse(validate67, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern230.test(data0)){
return refuse(validate67, instancePath+path22, 175);
}
}
else {
return refuse(validate67, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(typeof data.on !== "boolean"){
return refuse(validate67, instancePath+path291, 28);
}
}
}
}
}
else {
return refuse(validate67, instancePath, 18);
}
}
validate67.errors = vErrors;
return errors === 0;
}

export const params_selinuxFileContext = validate68;
const schema78 = {};
const pattern231 = new RegExp("^(\\/(?!\\.\\.?(\\/|$))[\\w.+@-]+)+$", "u");

function validate68(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.path === undefined) && (missing0 = "path")) || ((data.type === undefined) && (missing0 = "type"))){
return refuse(validate68, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((key0 === "path") || (key0 === "type"))){
return refuse(validate68, instancePath, 0);
break;
}
}
if(true){
if(data.path !== undefined){
let data0 = data.path;
if(true){
if(isString(data0)){
if(!pattern231.test(data0)){
return refuse(validate68, instancePath+path62, 176);
}
else {
if(isLonger(data0, 1024)){
return refuse(validate68, instancePath+path62, 39);
}
}
}
else {
return refuse(validate68, instancePath+path62, 1);
}
}
}
else {
}
if(true){
if(data.type !== undefined){
let data1 = data.type;
if(true){
if(isString(data1)){
if(!pattern230.test(data1)){
return refuse(validate68, instancePath+path0, 175);
}
}
else {
return refuse(validate68, instancePath+path0, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate68, instancePath, 18);
}
}
validate68.errors = vErrors;
return errors === 0;
}

export const params_selinuxPort = validate69;
const schema79 = {};
const pattern233 = new RegExp("^[1-9]\\d{0,4}(-[1-9]\\d{0,4})?\\/(tcp|udp)$", "u");

function validate69(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.port === undefined) && (missing0 = "port")) || ((data.type === undefined) && (missing0 = "type"))){
return refuse(validate69, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((key0 === "port") || (key0 === "type"))){
return refuse(validate69, instancePath, 0);
break;
}
}
if(true){
if(data.port !== undefined){
let data0 = data.port;
if(true){
if(isString(data0)){
if(!pattern233.test(data0)){
return refuse(validate69, instancePath+path57, 177);
}
}
else {
return refuse(validate69, instancePath+path57, 1);
}
}
}
else {
}
if(true){
if(data.type !== undefined){
let data1 = data.type;
if(true){
if(isString(data1)){
if(!pattern230.test(data1)){
return refuse(validate69, instancePath+path0, 175);
}
}
else {
return refuse(validate69, instancePath+path0, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate69, instancePath, 18);
}
}
validate69.errors = vErrors;
return errors === 0;
}

export const params_service = validate70;
const schema80 = {"properties":{"name":0,"enabled":0,"running":0,"masked":0,"restartOn":0,"reloadOn":0,"reloadCommand":0,"restart":0,"undoFailedRestart":0,"mayStop":0}};

function validate70(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate70, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!(func1.call(schema80.properties, key0))){
return refuse(validate70, instancePath, 0);
break;
}
}
if(_errs1 === errors){
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(true){
if(isString(data0)){
if(!pattern97.test(data0)){
return refuse(validate70, instancePath+path22, 111);
}
else {
if(isLonger(data0, 200)){
return refuse(validate70, instancePath+path22, 25);
}
}
}
else {
return refuse(validate70, instancePath+path22, 1);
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
return refuse(validate70, instancePath+path247, 28);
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
return refuse(validate70, instancePath+"/running", 28);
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
return refuse(validate70, instancePath+"/masked", 28);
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
if(true){
if(isArray(data4)){
var valid1 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs12 = errors;
if(true){
if(isString(data5)){
if(!pattern71.test(data5)){
return refuse(validate70, instancePath+path297 + i0, 100);
}
else {
if(isLonger(data5, 4200)){
return refuse(validate70, instancePath+path297 + i0, 68);
}
}
}
else {
return refuse(validate70, instancePath+path297 + i0, 1);
}
}
var valid1 = _errs12 === errors;
if(!valid1){
break;
}
}
}
else {
return refuse(validate70, instancePath+"/restartOn", 14);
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
if(true){
if(isArray(data6)){
var valid2 = true;
const len1 = data6.length;
for(let i1=0; i1<len1; i1++){
let data7 = data6[i1];
const _errs16 = errors;
if(true){
if(isString(data7)){
if(!pattern71.test(data7)){
return refuse(validate70, instancePath+path298 + i1, 100);
}
else {
if(isLonger(data7, 4200)){
return refuse(validate70, instancePath+path298 + i1, 68);
}
}
}
else {
return refuse(validate70, instancePath+path298 + i1, 1);
}
}
var valid2 = _errs16 === errors;
if(!valid2){
break;
}
}
}
else {
return refuse(validate70, instancePath+"/reloadOn", 14);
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
if(true){
if(isArray(data8)){
if(data8.length > 64){
return refuse(validate70, instancePath+path299, 40);
}
else {
if(data8.length < 1){
return refuse(validate70, instancePath+path299, 41);
}
else {
var valid3 = true;
const len2 = data8.length;
for(let i2=0; i2<len2; i2++){
let data9 = data8[i2];
const _errs20 = errors;
if(true){
if(isString(data9)){
if(isLonger(data9, 4096)){
return refuse(validate70, instancePath+path300 + i2, 33);
}
else {
if(data9.length < 1){
return refuse(validate70, instancePath+path300 + i2, 21);
}
}
}
else {
return refuse(validate70, instancePath+path300 + i2, 1);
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
return refuse(validate70, instancePath+path299, 14);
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
if(!isString(data10)){
return refuse(validate70, instancePath+path301, 1);
}
if(!((data10 === "now") || (data10 === "later"))){
return refuse(validate70, instancePath+path301, 49);
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.undoFailedRestart !== undefined){
let data11 = data.undoFailedRestart;
const _errs24 = errors;
const _errs25 = errors;
let valid4 = false;
const _errs26 = errors;
if(typeof data11 !== "boolean"){
vErrors = noted(vErrors, instancePath+path302, 28);
errors++;
}
var _valid0 = _errs26 === errors;
valid4 = valid4 || _valid0;
const _errs28 = errors;
if(true){
if(isTable(data11)){
let missing1;
if((data11.unlessChanged === undefined) && (missing1 = "unlessChanged")){
vErrors = noted(vErrors, instancePath+path302, lacking(missing1));
errors++;
}
else {
const _errs30 = errors;
for(const key1 in data11){
if(!(key1 === "unlessChanged")){
vErrors = noted(vErrors, instancePath+path302, 0);
errors++;
break;
}
}
if(_errs30 === errors){
if(data11.unlessChanged !== undefined){
let data12 = data11.unlessChanged;
const _errs31 = errors;
if(true){
if(isArray(data12)){
if(data12.length > 1000){
vErrors = noted(vErrors, instancePath+path303, 29);
errors++;
}
else {
var valid6 = true;
const len3 = data12.length;
for(let i3=0; i3<len3; i3++){
let data13 = data12[i3];
const _errs33 = errors;
if(true){
if(isString(data13)){
if(isLonger(data13, 4096)){
vErrors = noted(vErrors, instancePath+path304 + i3, 33);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path304 + i3, 1);
errors++;
}
}
var valid6 = _errs33 === errors;
if(!valid6){
break;
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+path303, 14);
errors++;
}
}
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+path302, 18);
errors++;
}
}
var _valid0 = _errs28 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
vErrors = noted(vErrors, instancePath+path302, 10);
errors++;
validate70.errors = vErrors;
return false;
}
else {
errors = _errs25;
if(vErrors !== null){
if(_errs25){
vErrors.length = _errs25;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mayStop !== undefined){
let data14 = data.mayStop;
const _errs35 = errors;
if(true){
if(isArray(data14)){
if(data14.length > 256){
return refuse(validate70, instancePath+path179, 51);
}
else {
var valid7 = true;
const len4 = data14.length;
for(let i4=0; i4<len4; i4++){
let data15 = data14[i4];
const _errs37 = errors;
if(true){
if(isString(data15)){
if(!pattern76.test(data15)){
return refuse(validate70, instancePath+path180 + i4, 103);
}
else {
if(isLonger(data15, 300)){
return refuse(validate70, instancePath+path180 + i4, 13);
}
}
}
else {
return refuse(validate70, instancePath+path180 + i4, 1);
}
}
var valid7 = _errs37 === errors;
if(!valid7){
break;
}
}
}
}
else {
return refuse(validate70, instancePath+path179, 14);
}
}
var valid0 = _errs35 === errors;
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
return refuse(validate70, instancePath, 18);
}
}
validate70.errors = vErrors;
return errors === 0;
}

export const params_sudoers = validate71;
const schema81 = {};

function validate71(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.content === undefined) && (missing0 = "content"))){
return refuse(validate71, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((key0 === "name") || (key0 === "content"))){
return refuse(validate71, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern98.test(data0)){
return refuse(validate71, instancePath+path22, 113);
}
else {
if(isLonger(data0, 100)){
return refuse(validate71, instancePath+path22, 72);
}
}
}
else {
return refuse(validate71, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.content !== undefined){
let data1 = data.content;
if(true){
if(isString(data1)){
if(isLonger(data1, 1000000)){
return refuse(validate71, instancePath+path16, 130);
}
}
else {
return refuse(validate71, instancePath+path16, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate71, instancePath, 18);
}
}
validate71.errors = vErrors;
return errors === 0;
}

export const params_swap = validate72;
const schema82 = {};

function validate72(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.on === undefined){
data.on = true;
}
let missing0;
if((data.path === undefined) && (missing0 = "path")){
return refuse(validate72, instancePath, lacking(missing0));
}
else {
const _errs1 = errors;
for(const key0 in data){
if(!((((key0 === "path") || (key0 === "on")) || (key0 === "sizeMiB")) || (key0 === "priority"))){
return refuse(validate72, instancePath, 0);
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
if(!isString(data0)){
vErrors = noted(vErrors, instancePath+path62, 1);
errors++;
}
if("all" !== data0){
vErrors = noted(vErrors, instancePath+path62, 2);
errors++;
}
var _valid0 = _errs4 === errors;
valid1 = valid1 || _valid0;
const _errs6 = errors;
if(true){
if(isString(data0)){
if(!pattern41.test(data0)){
vErrors = noted(vErrors, instancePath+path62, 70);
errors++;
}
else {
if(isLonger(data0, 4096)){
vErrors = noted(vErrors, instancePath+path62, 33);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path62, 1);
errors++;
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+path62, 10);
errors++;
validate72.errors = vErrors;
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
return refuse(validate72, instancePath+path291, 28);
}
var valid0 = _errs8 === errors;
if(valid0){
if(data.sizeMiB !== undefined){
let data2 = data.sizeMiB;
const _errs10 = errors;
if(!(isInteger(data2))){
return refuse(validate72, instancePath+path305, 3);
}
if(errors === _errs10){
if(isNumber(data2)){
if(data2 > 1048576 || isNaN(data2)){
return refuse(validate72, instancePath+path305, 178);
}
else {
if(data2 < 1 || isNaN(data2)){
return refuse(validate72, instancePath+path305, 5);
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
if(!(isInteger(data3))){
return refuse(validate72, instancePath+path199, 3);
}
if(errors === _errs12){
if(isNumber(data3)){
if(data3 > 32767 || isNaN(data3)){
return refuse(validate72, instancePath+path199, 179);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate72, instancePath+path199, 7);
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
return refuse(validate72, instancePath, 18);
}
}
validate72.errors = vErrors;
return errors === 0;
}

export const params_sysctl = validate73;
const schema83 = {};
const pattern241 = new RegExp("^[A-Za-z0-9_-]+([./][A-Za-z0-9_:.-]+)+$", "u");
const pattern242 = new RegExp("^[^\\n\\r]*\\S[^\\n\\r]*$", "u");

function validate73(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.value === undefined) && (missing0 = "value"))){
return refuse(validate73, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((key0 === "name") || (key0 === "value"))){
return refuse(validate73, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern241.test(data0)){
return refuse(validate73, instancePath+path22, 180);
}
else {
if(isLonger(data0, 200)){
return refuse(validate73, instancePath+path22, 25);
}
}
}
else {
return refuse(validate73, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.value !== undefined){
let data1 = data.value;
if(true){
if(isString(data1)){
if(!pattern242.test(data1)){
return refuse(validate73, instancePath+path306, 181);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate73, instancePath+path306, 33);
}
else {
if(data1.length < 1){
return refuse(validate73, instancePath+path306, 21);
}
}
}
}
else {
return refuse(validate73, instancePath+path306, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate73, instancePath, 18);
}
}
validate73.errors = vErrors;
return errors === 0;
}

export const params_timer = validate74;
const schema84 = {"properties":{"name":0,"argv":0,"calendar":0,"spreadMs":0,"catchUp":0,"user":0,"directory":0,"environmentFile":0,"timeoutMs":0,"mutex":0,"mutexWaitMs":0}};
const pattern243 = new RegExp("^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$", "u");
const pattern244 = new RegExp("^[^\\n\\r%]+$", "u");

function validate74(data, {instancePath=""}={}){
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
return refuse(validate74, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(func1.call(schema84.properties, key0))){
return refuse(validate74, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern243.test(data0)){
return refuse(validate74, instancePath+path22, 182);
}
}
else {
return refuse(validate74, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.argv !== undefined){
let data1 = data.argv;
if(true){
if(isArray(data1)){
if(data1.length > 256){
return refuse(validate74, instancePath+path67, 51);
}
else {
if(data1.length < 1){
return refuse(validate74, instancePath+path67, 41);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(isLonger(data2, 65536)){
return refuse(validate74, instancePath+path68 + i0, 27);
}
}
else {
return refuse(validate74, instancePath+path68 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate74, instancePath+path67, 14);
}
}
}
else {
}
if(true){
if(data.calendar !== undefined){
let data3 = data.calendar;
if(true){
if(isString(data3)){
if(!pattern244.test(data3)){
return refuse(validate74, instancePath+path307, 183);
}
else {
if(isLonger(data3, 200)){
return refuse(validate74, instancePath+path307, 25);
}
else {
if(data3.length < 1){
return refuse(validate74, instancePath+path307, 21);
}
}
}
}
else {
return refuse(validate74, instancePath+path307, 1);
}
}
}
else {
}
if(true){
let data4 = data.spreadMs;
if(!(isInteger(data4))){
return refuse(validate74, instancePath+path14, 3);
}
if(true){
if(isNumber(data4)){
if(data4 > 2678400000 || isNaN(data4)){
return refuse(validate74, instancePath+path14, 184);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate74, instancePath+path14, 7);
}
}
}
}
if(true){
if(typeof data.catchUp !== "boolean"){
return refuse(validate74, instancePath+"/catchUp", 28);
}
if(true){
if(data.user !== undefined){
let data6 = data.user;
if(true){
if(isString(data6)){
if(!pattern58.test(data6)){
return refuse(validate74, instancePath+path152, 87);
}
}
else {
return refuse(validate74, instancePath+path152, 1);
}
}
}
else {
}
if(true){
if(data.directory !== undefined){
let data7 = data.directory;
if(true){
if(isString(data7)){
if(!pattern41.test(data7)){
return refuse(validate74, instancePath+path176, 70);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate74, instancePath+path176, 33);
}
}
}
else {
return refuse(validate74, instancePath+path176, 1);
}
}
}
else {
}
if(true){
if(data.environmentFile !== undefined){
let data8 = data.environmentFile;
if(true){
if(isString(data8)){
if(!pattern41.test(data8)){
return refuse(validate74, instancePath+path308, 70);
}
else {
if(isLonger(data8, 4096)){
return refuse(validate74, instancePath+path308, 33);
}
}
}
else {
return refuse(validate74, instancePath+path308, 1);
}
}
}
else {
}
if(true){
let data9 = data.timeoutMs;
if(!(isInteger(data9))){
return refuse(validate74, instancePath+path58, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 2678400000 || isNaN(data9)){
return refuse(validate74, instancePath+path58, 184);
}
else {
if(data9 < 1000 || isNaN(data9)){
return refuse(validate74, instancePath+path58, 16);
}
}
}
}
if(true){
if(data.mutex !== undefined){
let data10 = data.mutex;
if(true){
if(isString(data10)){
if(!pattern243.test(data10)){
return refuse(validate74, instancePath+path309, 182);
}
}
else {
return refuse(validate74, instancePath+path309, 1);
}
}
}
else {
}
if(true){
let data11 = data.mutexWaitMs;
if(!(isInteger(data11))){
return refuse(validate74, instancePath+path310, 3);
}
if(true){
if(isNumber(data11)){
if(data11 > 2678400000 || isNaN(data11)){
return refuse(validate74, instancePath+path310, 184);
}
else {
if(data11 < 0 || isNaN(data11)){
return refuse(validate74, instancePath+path310, 7);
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
return refuse(validate74, instancePath, 18);
}
}
validate74.errors = vErrors;
return errors === 0;
}

export const params_timezone = validate75;
const schema85 = {};
const pattern249 = new RegExp("^[A-Za-z0-9_+-]+(\\/[A-Za-z0-9_+-]+)*$", "u");

function validate75(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if((data.zone === undefined) && (missing0 = "zone")){
return refuse(validate75, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(key0 === "zone")){
return refuse(validate75, instancePath, 0);
break;
}
}
if(true){
if(data.zone !== undefined){
let data0 = data.zone;
if(true){
if(isString(data0)){
if(!pattern249.test(data0)){
return refuse(validate75, instancePath+path311, 185);
}
else {
if(isLonger(data0, 100)){
return refuse(validate75, instancePath+path311, 72);
}
}
}
else {
return refuse(validate75, instancePath+path311, 1);
}
}
}
}
}
}
else {
return refuse(validate75, instancePath, 18);
}
}
validate75.errors = vErrors;
return errors === 0;
}

export const params_unit = validate76;
const schema86 = {};
const pattern250 = new RegExp("^[A-Za-z0-9:_.\\\\@-]+\\.(service|socket|mount|automount|swap|target|path|timer|slice)$", "u");
const pattern251 = new RegExp("^[A-Za-z0-9_.-]+$", "u");

function validate76(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.content === undefined) && (missing0 = "content"))){
return refuse(validate76, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(((key0 === "name") || (key0 === "dropIn")) || (key0 === "content"))){
return refuse(validate76, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern250.test(data0)){
return refuse(validate76, instancePath+path22, 186);
}
else {
if(isLonger(data0, 200)){
return refuse(validate76, instancePath+path22, 25);
}
}
}
else {
return refuse(validate76, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.dropIn !== undefined){
let data1 = data.dropIn;
if(true){
if(isString(data1)){
if(!pattern251.test(data1)){
return refuse(validate76, instancePath+path312, 187);
}
else {
if(isLonger(data1, 200)){
return refuse(validate76, instancePath+path312, 25);
}
}
}
else {
return refuse(validate76, instancePath+path312, 1);
}
}
}
else {
}
if(true){
if(data.content !== undefined){
let data2 = data.content;
if(true){
if(isString(data2)){
if(isLonger(data2, 1000000)){
return refuse(validate76, instancePath+path16, 130);
}
}
else {
return refuse(validate76, instancePath+path16, 1);
}
}
}
else {
}
}
}
}
}
}
else {
return refuse(validate76, instancePath, 18);
}
}
validate76.errors = vErrors;
return errors === 0;
}

export const params_unmanaged = validate77;
const schema87 = {};
const pattern252 = new RegExp("^(package|repository|file|unit|cron|sudo|sysctl|program|user|group|key|listener|container|mount|drift) .+$", "u");

function validate77(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
let missing0;
if(((data.finding === undefined) && (missing0 = "finding")) || ((data.reason === undefined) && (missing0 = "reason"))){
return refuse(validate77, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!((key0 === "finding") || (key0 === "reason"))){
return refuse(validate77, instancePath, 0);
break;
}
}
if(true){
if(data.finding !== undefined){
let data0 = data.finding;
if(true){
if(isString(data0)){
if(!pattern252.test(data0)){
return refuse(validate77, instancePath+path313, 188);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate77, instancePath+path313, 33);
}
}
}
else {
return refuse(validate77, instancePath+path313, 1);
}
}
}
else {
}
if(true){
if(data.reason !== undefined){
let data1 = data.reason;
if(true){
if(isString(data1)){
if(isLonger(data1, 1000)){
return refuse(validate77, instancePath+path314, 115);
}
else {
if(data1.length < 1){
return refuse(validate77, instancePath+path314, 21);
}
}
}
else {
return refuse(validate77, instancePath+path314, 1);
}
}
}
else {
}
}
}
}
}
else {
return refuse(validate77, instancePath, 18);
}
}
validate77.errors = vErrors;
return errors === 0;
}

export const params_user = validate78;
const schema88 = {"properties":{"name":0,"uid":0,"group":0,"groups":0,"append":0,"password":0,"locked":0,"comment":0,"home":0,"shell":0,"system":0,"createHome":0}};
const pattern256 = new RegExp("^[^:\\n\\r]*$", "u");

function validate78(data, {instancePath=""}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(isTable(data)){
if(data.system === undefined){
data.system = false;
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
return refuse(validate78, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(func1.call(schema88.properties, key0))){
return refuse(validate78, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(!pattern143.test(data0)){
return refuse(validate78, instancePath+path22, 141);
}
else {
if(isLonger(data0, 32)){
return refuse(validate78, instancePath+path22, 142);
}
}
}
else {
return refuse(validate78, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.uid !== undefined){
let data1 = data.uid;
if(!(isInteger(data1))){
return refuse(validate78, instancePath+path315, 3);
}
if(true){
if(isNumber(data1)){
if(data1 > 4294967294 || isNaN(data1)){
return refuse(validate78, instancePath+path315, 143);
}
else {
if(data1 < 0 || isNaN(data1)){
return refuse(validate78, instancePath+path315, 7);
}
}
}
}
}
else {
}
if(true){
if(data.group !== undefined){
let data2 = data.group;
if(true){
if(isString(data2)){
if(!pattern143.test(data2)){
return refuse(validate78, instancePath+path69, 141);
}
else {
if(isLonger(data2, 32)){
return refuse(validate78, instancePath+path69, 142);
}
}
}
else {
return refuse(validate78, instancePath+path69, 1);
}
}
}
else {
}
if(true){
if(data.groups !== undefined){
let data3 = data.groups;
if(true){
if(isArray(data3)){
if(data3.length > 100){
return refuse(validate78, instancePath+path316, 86);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(!pattern143.test(data4)){
return refuse(validate78, instancePath+path317 + i0, 141);
}
else {
if(isLonger(data4, 32)){
return refuse(validate78, instancePath+path317 + i0, 142);
}
}
}
else {
return refuse(validate78, instancePath+path317 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate78, instancePath+path316, 14);
}
}
}
else {
}
if(true){
if(data.append !== undefined){
if(typeof data.append !== "boolean"){
return refuse(validate78, instancePath+"/append", 28);
}
}
else {
}
if(true){
if(data.password !== undefined){
let data6 = data.password;
if(true){
if(isString(data6)){
if(isLonger(data6, 2000)){
return refuse(validate78, instancePath+path66, 189);
}
}
else {
return refuse(validate78, instancePath+path66, 1);
}
}
}
else {
}
if(true){
if(data.locked !== undefined){
if(typeof data.locked !== "boolean"){
return refuse(validate78, instancePath+"/locked", 28);
}
}
else {
}
if(true){
if(data.comment !== undefined){
let data8 = data.comment;
if(true){
if(isString(data8)){
if(!pattern256.test(data8)){
return refuse(validate78, instancePath+path219, 190);
}
else {
if(isLonger(data8, 200)){
return refuse(validate78, instancePath+path219, 25);
}
else {
if(data8.length < 1){
return refuse(validate78, instancePath+path219, 21);
}
}
}
}
else {
return refuse(validate78, instancePath+path219, 1);
}
}
}
else {
}
if(true){
if(data.home !== undefined){
let data9 = data.home;
if(true){
if(isString(data9)){
if(!pattern41.test(data9)){
return refuse(validate78, instancePath+path318, 70);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate78, instancePath+path318, 33);
}
}
}
else {
return refuse(validate78, instancePath+path318, 1);
}
}
}
else {
}
if(true){
if(data.shell !== undefined){
let data10 = data.shell;
if(true){
if(isString(data10)){
if(!pattern41.test(data10)){
return refuse(validate78, instancePath+path319, 70);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate78, instancePath+path319, 33);
}
}
}
else {
return refuse(validate78, instancePath+path319, 1);
}
}
}
else {
}
if(true){
if(typeof data.system !== "boolean"){
return refuse(validate78, instancePath+path240, 28);
}
if(true){
if(data.createHome !== undefined){
if(typeof data.createHome !== "boolean"){
return refuse(validate78, instancePath+"/createHome", 28);
}
}
else {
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
return refuse(validate78, instancePath, 18);
}
}
validate78.errors = vErrors;
return errors === 0;
}

export const params_wait = validate79;
const schema89 = {"properties":{"name":0,"port":0,"host":0,"url":0,"status":0,"command":0,"path":0,"timeoutMs":0,"everyMs":0}};
const pattern259 = new RegExp("^[A-Za-z0-9:_.-]{1,253}$", "u");
const pattern260 = new RegExp("^https?:\\/\\/[^\\s]+$", "u");

function validate79(data, {instancePath=""}={}){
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
return refuse(validate79, instancePath, lacking(missing0));
}
else {
for(const key0 in data){
if(!(func1.call(schema89.properties, key0))){
return refuse(validate79, instancePath, 0);
break;
}
}
if(true){
if(data.name !== undefined){
let data0 = data.name;
if(true){
if(isString(data0)){
if(isLonger(data0, 200)){
return refuse(validate79, instancePath+path22, 25);
}
else {
if(data0.length < 1){
return refuse(validate79, instancePath+path22, 21);
}
}
}
else {
return refuse(validate79, instancePath+path22, 1);
}
}
}
else {
}
if(true){
if(data.port !== undefined){
let data1 = data.port;
if(!(isInteger(data1))){
return refuse(validate79, instancePath+path57, 3);
}
if(true){
if(isNumber(data1)){
if(data1 > 65535 || isNaN(data1)){
return refuse(validate79, instancePath+path57, 43);
}
else {
if(data1 < 1 || isNaN(data1)){
return refuse(validate79, instancePath+path57, 5);
}
}
}
}
}
else {
}
if(true){
let data2 = data.host;
if(true){
if(isString(data2)){
if(!pattern259.test(data2)){
return refuse(validate79, instancePath+path2, 191);
}
}
else {
return refuse(validate79, instancePath+path2, 1);
}
}
if(true){
if(data.url !== undefined){
let data3 = data.url;
if(true){
if(isString(data3)){
if(!pattern260.test(data3)){
return refuse(validate79, instancePath+path59, 192);
}
else {
if(isLonger(data3, 2048)){
return refuse(validate79, instancePath+path59, 47);
}
}
}
else {
return refuse(validate79, instancePath+path59, 1);
}
}
}
else {
}
if(true){
let data4 = data.status;
if(true){
if(isArray(data4)){
if(data4.length > 20){
return refuse(validate79, instancePath+path320, 74);
}
else {
if(data4.length < 1){
return refuse(validate79, instancePath+path320, 41);
}
else {
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
if(!(isInteger(data5))){
return refuse(validate79, instancePath+path321 + i0, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 599 || isNaN(data5)){
return refuse(validate79, instancePath+path321 + i0, 193);
}
else {
if(data5 < 100 || isNaN(data5)){
return refuse(validate79, instancePath+path321 + i0, 45);
}
}
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate79, instancePath+path320, 14);
}
}
if(true){
if(data.command !== undefined){
let data6 = data.command;
if(true){
if(isArray(data6)){
if(data6.length > 256){
return refuse(validate79, instancePath+path80, 51);
}
else {
if(data6.length < 1){
return refuse(validate79, instancePath+path80, 41);
}
else {
const len1 = data6.length;
for(let i1=0; i1<len1; i1++){
let data7 = data6[i1];
if(true){
if(isString(data7)){
if(isLonger(data7, 65536)){
return refuse(validate79, instancePath+path145 + i1, 27);
}
}
else {
return refuse(validate79, instancePath+path145 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
}
else {
return refuse(validate79, instancePath+path80, 14);
}
}
}
else {
}
if(true){
if(data.path !== undefined){
let data8 = data.path;
if(true){
if(isString(data8)){
if(!pattern41.test(data8)){
return refuse(validate79, instancePath+path62, 70);
}
else {
if(isLonger(data8, 4096)){
return refuse(validate79, instancePath+path62, 33);
}
}
}
else {
return refuse(validate79, instancePath+path62, 1);
}
}
}
else {
}
if(true){
let data9 = data.timeoutMs;
if(!(isInteger(data9))){
return refuse(validate79, instancePath+path58, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 86400000 || isNaN(data9)){
return refuse(validate79, instancePath+path58, 57);
}
else {
if(data9 < 1000 || isNaN(data9)){
return refuse(validate79, instancePath+path58, 16);
}
}
}
}
if(true){
let data10 = data.everyMs;
if(!(isInteger(data10))){
return refuse(validate79, instancePath+path322, 3);
}
if(true){
if(isNumber(data10)){
if(data10 > 600000 || isNaN(data10)){
return refuse(validate79, instancePath+path322, 15);
}
else {
if(data10 < 100 || isNaN(data10)){
return refuse(validate79, instancePath+path322, 45);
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
return refuse(validate79, instancePath, 18);
}
}
validate79.errors = vErrors;
return errors === 0;
}

const { isInteger, isFinite: isNumber } = Number;
const { isArray } = Array;
function isString(data) {
  return typeof data === "string";
}
function isLonger(text, limit) {
  return text.length > limit && [...text].length > limit;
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
function errorAt(instancePath, message) {
  return { instancePath, message: typeof message === "number" ? texts[message] : message };
}
function noted(errors, instancePath, message) {
  return [...(errors ?? []), errorAt(instancePath, message)];
}
function refuse(validator, instancePath, message) {
  validator.errors = [errorAt(instancePath, message)];
  return false;
}
const texts = [
"must NOT have additional properties",
"must be string",
"must be equal to constant",
"must be integer",
"must be <= 9007199254740991",
"must be >= 1",
"must match pattern \"^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$\"",
"must be >= 0",
"must match pattern \"^[0-9a-f]{64}$\"",
"must be null",
"must match a schema in anyOf",
"must NOT have more than 8 items",
"must match pattern \"^https:\\/\\/[\\w.:[\\]-]+$\"",
"must NOT have more than 300 characters",
"must be array",
"must be <= 600000",
"must be >= 1000",
"must be number",
"must be object",
"must NOT have more than 32768 characters",
"must NOT have more than 64 characters",
"must NOT have fewer than 1 characters",
"must match pattern \"^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$\"",
"must NOT have more than 200 items",
"must match pattern \"^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$\"",
"must NOT have more than 200 characters",
"must match pattern \"^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$\"",
"must NOT have more than 65536 characters",
"must be boolean",
"must NOT have more than 1000 items",
"must NOT have more than 250 characters",
"must NOT have more than 2500 items",
"must NOT have more than 500 characters",
"must NOT have more than 4096 characters",
"must match pattern \"^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(prepare|stage|drain|converge|undrain|job)\\/[0-9]{1,6}$\"",
"must NOT have more than 1500 items",
"must NOT have more than 16 items",
"must NOT have more than 500 items",
"must NOT have more than 1024 items",
"must NOT have more than 1024 characters",
"must NOT have more than 64 items",
"must NOT have fewer than 1 items",
"must NOT have more than 255 characters",
"must be <= 65535",
"must be <= 60000",
"must be >= 100",
"must match pattern \"^https?:\\/\\/[^\\s/?#][^\\s]*$\"",
"must NOT have more than 2048 characters",
"must match pattern \"^[A-Za-z0-9_.:-]{1,260}$\"",
"must be equal to one of the allowed values",
"must NOT have more than 256 characters",
"must NOT have more than 256 items",
"must match pattern \"^[a-z_][a-z0-9_-]{0,31}$\"",
"must NOT have more than 253 characters",
"must be <= 1000",
"value of tag \"ask\" must be in oneOf",
"tag \"ask\" must be string",
"must be <= 86400000",
"must NOT have more than 21848 characters",
"must match pattern \"^[0-9a-f]{12}$\"",
"must NOT have more than 400 characters",
"must NOT have more than 8192 characters",
"value of tag \"type\" must be in oneOf",
"tag \"type\" must be string",
"property name must be valid",
"must match pattern \"^[0-9a-z-]{4,40}$\"",
"must NOT have more than 20000 items",
"must match pattern \"^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}$\"",
"must NOT have more than 4200 characters",
"must NOT have fewer than 3 characters",
"must match pattern \"^\\/([^/\\0]+(\\/[^/\\0]+)*)?$\"",
"must match pattern \"^[A-Za-z0-9][A-Za-z0-9._+-]*$\"",
"must NOT have more than 100 characters",
"must match pattern \"^[a-z0-9][a-z0-9_-]{0,63}$\"",
"must NOT have more than 20 items",
"must match pattern \"^(https?:\\/\\/[^\\s/@]+(\\/\\S*)?|file:\\/\\S*)$\"",
"must match pattern \"^[A-Za-z0-9._/+~:-]+$\"",
"must NOT have more than 50 items",
"must match pattern \"^\\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\\r?\\n[\\s\\S]+-----END PGP PUBLIC KEY BLOCK-----\\s*$\"",
"must NOT have more than 200000 characters",
"must match pattern \"^[A-Za-z0-9_][A-Za-z0-9._+~-]*$\"",
"must match pattern \"^https?:\\/\\/[^\\s/@]+\\/\\S*$\"",
"must match pattern \"^[A-Za-z0-9-]{1,100}$\"",
"must be <= 4095",
"must be <= 10",
"must be <= 100",
"must NOT have more than 100 items",
"must match pattern \"^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$\"",
"must be <= 1099511627776",
"must be <= 1000000",
"must match pattern \"^[a-zA-Z]\\w*(\\.\\w+)*$\"",
"must match pattern \"^[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?$\"",
"must match pattern \"^\\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \\t]+([^\\n\\r]*\\S))?\\s*$\"",
"must NOT have more than 20000 characters",
"must match pattern \"^[^\\n\\r]*\\S$\"",
"must NOT have more than 5000 characters",
"must NOT have more than 100000 characters",
"must match pattern \"^(\\*\\.)?[A-Za-z0-9_:]([A-Za-z0-9._:-]*[A-Za-z0-9])?$\"",
"must be <= 3650",
"must be <= 3649",
"must match pattern \"^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$\"",
"must be <= 604800000",
"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\"",
"must match pattern \"^(\\*|[^\\s/]+\\.service|(tcp|udp)\\/[\\d*]+|container\\/\\S+)$\"",
"must match pattern \"^[a-z0-9][a-z0-9_-]{0,62}$\"",
"must match pattern \"^[a-z0-9][a-z0-9.-]*(:[0-9]+)?\\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$\"",
"must match pattern \"^[^\\n\\r\\0]*$\"",
"must match pattern \"^([0-9a-f.:[\\]]+:)?[0-9]{1,5}:[0-9]{1,5}(\\/(tcp|udp))?$\"",
"must match pattern \"^\\/[^:]*:\\/[^:]*(:[a-zA-Z,]+)?$\"",
"must match pattern \"^[a-z0-9][a-z0-9_.:-]*$\"",
"must match pattern \"^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$\"",
"must match pattern \"^[A-Za-z0-9:_.\\\\@-]+$\"",
"must be <= 86400",
"must match pattern \"^[A-Za-z0-9_-]+$\"",
"must match pattern \"^[^\\n\\r]*$\"",
"must NOT have more than 1000 characters",
"must match pattern \"^[A-Za-z0-9][\\w.+-]{0,63}$\"",
"must match pattern \"^[A-Za-z0-9][\\w.-]{0,63}$\"",
"must match pattern \"^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$\"",
"must be <= 99",
"must match pattern \"^(\\*\\.)?[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)+$\"",
"must match pattern \"^[^\\p{Cc}]*$\"",
"must NOT have more than 4000 characters",
"must be <= 2147483647",
"must match pattern \"^[A-Za-z0-9:][A-Za-z0-9:.-]*$\"",
"must match pattern \"^[^/](.*[^/])?$\"",
"must NOT have more than 8000000 characters",
"must match pattern \"^[^\\s#]\\S*( \\S+)*$\"",
"must NOT have more than 10000 characters",
"must match pattern \"^[A-Za-z0-9][A-Za-z0-9._:/-]*( [A-Za-z0-9._:/-]+)*$\"",
"must NOT have more than 1000000 characters",
"must match pattern \"^[^\\s\\w]+$\"",
"must NOT have more than 10 characters",
"must match pattern \"^[A-Za-z0-9_.-]{1,12}$\"",
"must match pattern \"^[a-z][a-z0-9_]{0,30}$\"",
"must match pattern \"^\\d{1,5}-\\d{1,5}$\"",
"must match pattern \"^(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\\/\\d{1,3})?$\"",
"must match pattern \"^[\\w .,:()/-]+$\"",
"must be >= 10000",
"must match pattern \"^[^-\\s][^\\n\\r\\0]*$\"",
"must match pattern \"^[\\w][\\w.+/@-]*$\"",
"must match pattern \"^[A-Za-z_][A-Za-z0-9_.-]*\\$?$\"",
"must NOT have more than 32 characters",
"must be <= 4294967294",
"must match pattern \"^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*$\"",
"must match pattern \"^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$\"",
"must match pattern \"^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$\"",
"must match pattern \"^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))$\"",
"must match pattern \"^[A-Za-z0-9_-]{1,64}$\"",
"must match pattern \"^[^\\s\"#\\\\]+$\"",
"must match pattern \"^([@%]?[A-Za-z_][A-Za-z0-9_.-]*\\$?|[@%]?\\d+(:\\d*)?|[@%]?:\\d+|\\*|%)$\"",
"must be >= -20",
"must NOT have more than 4095 characters",
"must match pattern \"^([a-z]{2,3}_[A-Z]{2}(\\.[A-Za-z0-9-]+)?(@[a-z]+)?|C\\.UTF-8)$\"",
"must NOT have more than 60 characters",
"must match pattern \"^[A-Za-z0-9-]+$\"",
"must NOT have more than 30 characters",
"must match pattern \"^\\/[^\\s\"{}\\\\]+$\"",
"must be <= 10000",
"must match pattern \"^\\d{1,12}[kMG]?$\"",
"must match pattern \"^[^\\s%]+$\"",
"must match pattern \"^[a-z0-9._-]{1,32}$\"",
"must match pattern \"^[^\\s,%]+$\"",
"must match pattern \"^[^\\n\\r\\t\\0]*$\"",
"must match pattern \"^[a-z0-9_]{1,64}$\"",
"must NOT have more than 80 characters",
"must match pattern \"^[a-z0-9%_.:/-]{1,255}$\"",
"must match pattern \"^(?!USAGE$|GRANT OPTION$|ALL )[A-Z_]+( [A-Z]+){0,3}$\"",
"must match pattern \"^([A-Za-z0-9][\\w+.-]*[\\w+.]|[A-Z])(:[a-z0-9_]+)?$\"",
"must match pattern \"^[A-Za-z0-9._+~^:-]+$\"",
"must match pattern \"^[A-Za-z0-9][\\w+.-]{0,199}$\"",
"must match pattern \"^[A-Za-z0-9][\\w+.-]*$\"",
"must NOT have more than 63 characters",
"must match pattern \"^[A-Z][A-Z0-9_]{1,20}$\"",
"must match pattern \"^[A-Za-z0-9][\\w .:+-]*$\"",
"must match pattern \"^[A-Za-z]\\w{0,127}$\"",
"must match pattern \"^(\\/(?!\\.\\.?(\\/|$))[\\w.+@-]+)+$\"",
"must match pattern \"^[1-9]\\d{0,4}(-[1-9]\\d{0,4})?\\/(tcp|udp)$\"",
"must be <= 1048576",
"must be <= 32767",
"must match pattern \"^[A-Za-z0-9_-]+([./][A-Za-z0-9_:.-]+)+$\"",
"must match pattern \"^[^\\n\\r]*\\S[^\\n\\r]*$\"",
"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$\"",
"must match pattern \"^[^\\n\\r%]+$\"",
"must be <= 2678400000",
"must match pattern \"^[A-Za-z0-9_+-]+(\\/[A-Za-z0-9_+-]+)*$\"",
"must match pattern \"^[A-Za-z0-9:_.\\\\@-]+\\.(service|socket|mount|automount|swap|target|path|timer|slice)$\"",
"must match pattern \"^[A-Za-z0-9_.-]+$\"",
"must match pattern \"^(package|repository|file|unit|cron|sudo|sysctl|program|user|group|key|listener|container|mount|drift) .+$\"",
"must NOT have more than 2000 characters",
"must match pattern \"^[^:\\n\\r]*$\"",
"must match pattern \"^[A-Za-z0-9:_.-]{1,253}$\"",
"must match pattern \"^https?:\\/\\/[^\\s]+$\"",
"must be <= 599",
];
const path0 = "/type";
const path1 = "/revision";
const path2 = "/host";
const path3 = "/acknowledged";
const path4 = "/factsHash";
const path5 = "/packagesHash";
const path6 = "/detailsHash";
const path7 = "/sourcesHash";
const path8 = "/term";
const path9 = "/addresses";
const path10 = "/addresses/";
const path11 = "/standbys";
const path12 = "/standbys/";
const path13 = "/heartbeatMs";
const path14 = "/spreadMs";
const path15 = "/seq";
const path16 = "/content";
const path17 = "/id";
const path18 = "/instance";
const path19 = "/catalog";
const path20 = "/sealed";
const path21 = "/sealed/";
const path22 = "/name";
const path23 = "/version";
const path24 = "/box";
const path25 = "/unapproved";
const path26 = "/applied";
const path27 = "/packages";
const path28 = "/packages/declared";
const path29 = "/packages/declared/";
const path30 = "/absent";
const path31 = "/packages/planned";
const path32 = "/packages/planned/";
const path33 = "/packages/exact";
const path34 = "/packages/unknownFrom";
const path35 = "/exclusive";
const path36 = "/exclusive/catalogs";
const path37 = "/exclusive/catalogs/";
const path38 = "/exclusive/removable";
const path39 = "/exclusive/removable/";
const path40 = "/assignment";
const path41 = "/preparation";
const path42 = "/preparation/packages";
const path43 = "/preparation/packages/";
const path44 = "/preparation/resources";
const path45 = "/preparation/resources/";
const path46 = "/preparation/installs";
const path47 = "/preparation/installs/";
const path48 = "/packages/";
const path49 = "/start";
const path50 = "/checks";
const path51 = "/checks/mayStop";
const path52 = "/checks/mayStop/";
const path53 = "/checks/noUndo";
const path54 = "/asks";
const path55 = "/asks/";
const path56 = "/ask";
const path57 = "/port";
const path58 = "/timeoutMs";
const path59 = "/url";
const path60 = "/headers";
const path61 = "/headers/Host";
const path62 = "/path";
const path63 = "/as";
const path64 = "/words";
const path65 = "/words/";
const path66 = "/password";
const path67 = "/argv";
const path68 = "/argv/";
const path69 = "/group";
const path70 = "/reads";
const path71 = "/ports";
const path72 = "/ports/";
const path73 = "/transport";
const path74 = "/forMs";
const path75 = "/unit";
const path76 = "/lines";
const path77 = "/withinMs";
const path78 = "/units";
const path79 = "/units/";
const path80 = "/command";
const path81 = "/tty";
const path82 = "/interactive";
const path83 = "/interactive/columns";
const path84 = "/interactive/rows";
const path85 = "/window";
const path86 = "/stream";
const path87 = "/bytes";
const path88 = "/at";
const path89 = "/last";
const path90 = "/size";
const path91 = "/size/columns";
const path92 = "/size/rows";
const path93 = "/worker";
const path94 = "/of";
const path95 = "/certificate";
const path96 = "/admitted";
const path97 = "/signature";
const path98 = "/schema";
const path99 = "/formerly";
const path100 = "/formerly/";
const path101 = "/undo";
const path102 = "/resources";
const path103 = "/resources/";
const path104 = "/kind";
const path105 = "/key";
const path106 = "/params";
const path107 = "/remove";
const path108 = "/parallel";
const path109 = "/onlyIf";
const path110 = "/onlyIf/";
const path111 = "/guardWrites";
const path112 = "/pack";
const path113 = "/source";
const path114 = "/source/file";
const path115 = "/source/line";
const path116 = "/source/column";
const path117 = "/elsewhere";
const path118 = "/elsewhere/";
const path119 = "/prepares";
const path120 = "/secrets";
const path121 = "/secrets/";
const path122 = "/uris";
const path123 = "/uris/";
const path124 = "/suites";
const path125 = "/suites/";
const path126 = "/components";
const path127 = "/components/";
const path128 = "/types";
const path129 = "/types/";
const path130 = "/architectures";
const path131 = "/architectures/";
const path132 = "/keyFile";
const path133 = "/trusted";
const path134 = "/sha256";
const path135 = "/headers/";
const path136 = "/format";
const path137 = "/mode";
const path138 = "/strip";
const path139 = "/keep";
const path140 = "/previous";
const path141 = "/previous/";
const path142 = "/owner";
const path143 = "/maxBytes";
const path144 = "/maxEntries";
const path145 = "/command/";
const path146 = "/fact";
const path147 = "/equals";
const path148 = "/atLeast";
const path149 = "/contains";
const path150 = "/warning";
const path151 = "/hint";
const path152 = "/user";
const path153 = "/options";
const path154 = "/exclusive/except";
const path155 = "/exclusive/except/";
const path156 = "/keyPath";
const path157 = "/pair";
const path158 = "/pair/certificate";
const path159 = "/pair/key";
const path160 = "/authority";
const path161 = "/authority/certificate";
const path162 = "/authority/key";
const path163 = "/from";
const path164 = "/names";
const path165 = "/names/";
const path166 = "/usages";
const path167 = "/usages/";
const path168 = "/keyType";
const path169 = "/days";
const path170 = "/renewDays";
const path171 = "/keyMode";
const path172 = "/unless";
const path173 = "/unless/";
const path174 = "/runOn/";
const path175 = "/creates";
const path176 = "/directory";
const path177 = "/environment";
const path178 = "/environment/";
const path179 = "/mayStop";
const path180 = "/mayStop/";
const path181 = "/onInterrupted";
const path182 = "/image";
const path183 = "/archive";
const path184 = "/archive/sha256";
const path185 = "/archive/id";
const path186 = "/engine";
const path187 = "/volumes";
const path188 = "/volumes/";
const path189 = "/network";
const path190 = "/options/";
const path191 = "/after";
const path192 = "/after/";
const path193 = "/stopSeconds";
const path194 = "/schedule";
const path195 = "/urls";
const path196 = "/urls/";
const path197 = "/metalink";
const path198 = "/mirrorlist";
const path199 = "/priority";
const path200 = "/values";
const path201 = "/values/";
const path202 = "/ttl";
const path203 = "/server";
const path204 = "/except";
const path205 = "/except/";
const path206 = "/encoding";
const path207 = "/seed";
const path208 = "/keys";
const path209 = "/keys/";
const path210 = "/absentKeys";
const path211 = "/absentKeys/";
const path212 = "/lines/";
const path213 = "/line";
const path214 = "/match";
const path215 = "/before";
const path216 = "/blocks";
const path217 = "/blocks/";
const path218 = "/marks";
const path219 = "/comment";
const path220 = "/validate";
const path221 = "/validate/";
const path222 = "/device";
const path223 = "/label";
const path224 = "/ingress";
const path225 = "/ingress/";
const path226 = "/protocol";
const path227 = "/peers";
const path228 = "/peers/";
const path229 = "/action";
const path230 = "/egress";
const path231 = "/egress/";
const path232 = "/ingressPolicy";
const path233 = "/publishedPorts";
const path234 = "/egressPolicy";
const path235 = "/undoAfterMs";
const path236 = "/repository";
const path237 = "/ref";
const path238 = "/depth";
const path239 = "/gid";
const path240 = "/system";
const path241 = "/apply";
const path242 = "/apply/";
const path243 = "/address";
const path244 = "/address/";
const path245 = "/aliases";
const path246 = "/aliases/";
const path247 = "/enabled";
const path248 = "/defrag";
const path249 = "/domain";
const path250 = "/soft";
const path251 = "/soft/";
const path252 = "/hard";
const path253 = "/hard/";
const path254 = "/target";
const path255 = "/expected";
const path256 = "/expected/";
const path257 = "/waitingFor";
const path258 = "/charset";
const path259 = "/paths";
const path260 = "/paths/";
const path261 = "/every";
const path262 = "/create";
const path263 = "/create/mode";
const path264 = "/create/owner";
const path265 = "/create/group";
const path266 = "/runAs";
const path267 = "/runAs/user";
const path268 = "/runAs/group";
const path269 = "/afterwards";
const path270 = "/afterwards/";
const path271 = "/characterSet";
const path272 = "/collation";
const path273 = "/server/host";
const path274 = "/server/port";
const path275 = "/server/optionFile";
const path276 = "/database";
const path277 = "/table";
const path278 = "/privileges";
const path279 = "/privileges/";
const path280 = "/socket";
const path281 = "/replaces";
const path282 = "/replaces/";
const path283 = "/only";
const path284 = "/locale";
const path285 = "/server/user";
const path286 = "/server/passwordFile";
const path287 = "/server/sslMode";
const path288 = "/server/authority";
const path289 = "/server/service";
const path290 = "/privilege";
const path291 = "/on";
const path292 = "/role";
const path293 = "/requirements";
const path294 = "/python";
const path295 = "/when";
const path296 = "/quietWithinMs";
const path297 = "/restartOn/";
const path298 = "/reloadOn/";
const path299 = "/reloadCommand";
const path300 = "/reloadCommand/";
const path301 = "/restart";
const path302 = "/undoFailedRestart";
const path303 = "/undoFailedRestart/unlessChanged";
const path304 = "/undoFailedRestart/unlessChanged/";
const path305 = "/sizeMiB";
const path306 = "/value";
const path307 = "/calendar";
const path308 = "/environmentFile";
const path309 = "/mutex";
const path310 = "/mutexWaitMs";
const path311 = "/zone";
const path312 = "/dropIn";
const path313 = "/finding";
const path314 = "/reason";
const path315 = "/uid";
const path316 = "/groups";
const path317 = "/groups/";
const path318 = "/home";
const path319 = "/shell";
const path320 = "/status";
const path321 = "/status/";
const path322 = "/everyMs";

export const messageTypes = ["welcome","acknowledge","catalog","plan","apply","cancel","question","command","outputRead","type","resize","hangUp","exchange","gather","outputHeld","certificate","packs","addresses","restart","goAway"];
export const params = { absent: params_absent, alternatives: params_alternatives, aptRepository: params_aptRepository, artifact: params_artifact, assert: params_assert, authorizedKey: params_authorizedKey, certificate: params_certificate, command: params_command, compose: params_compose, container: params_container, cron: params_cron, directory: params_directory, dnfModule: params_dnfModule, dnfRepository: params_dnfRepository, dnsRecord: params_dnsRecord, exclusive: params_exclusive, file: params_file, filesystem: params_filesystem, firewall: params_firewall, git: params_git, group: params_group, guardedFile: params_guardedFile, hostname: params_hostname, hostsEntry: params_hostsEntry, hugepages: params_hugepages, kernelModule: params_kernelModule, limits: params_limits, link: params_link, liveSettings: params_liveSettings, locale: params_locale, logRotate: params_logRotate, mount: params_mount, mysqlDatabase: params_mysqlDatabase, mysqlGrant: params_mysqlGrant, mysqlUser: params_mysqlUser, package: params_package, packageUpdates: params_packageUpdates, postgresDatabase: params_postgresDatabase, postgresExtension: params_postgresExtension, postgresGrant: params_postgresGrant, postgresUser: params_postgresUser, pythonEnv: params_pythonEnv, reboot: params_reboot, selinuxBoolean: params_selinuxBoolean, selinuxFileContext: params_selinuxFileContext, selinuxPort: params_selinuxPort, service: params_service, sudoers: params_sudoers, swap: params_swap, sysctl: params_sysctl, timer: params_timer, timezone: params_timezone, unit: params_unit, unmanaged: params_unmanaged, user: params_user, wait: params_wait };
