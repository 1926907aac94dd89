// Made from the zod schemas by build/generate.ts: change those, then run `npm run generate`.
"use strict";
export const toAgent = validate20;
const schema31 = {"oneOf":{"0":{"properties":{"type":0,"revision":0,"host":0,"acknowledged":0,"factsHash":0,"packagesHash":0,"detailsHash":0,"sourcesHash":0,"term":0,"addresses":0,"standbys":0,"heartbeatMs":0,"spreadMs":0,"time":0}},"3":{"properties":{"type":0,"id":0,"instance":0,"catalog":0,"sealed":0,"simulate":0,"unapproved":0,"applied":0,"siblings":0,"packages":0,"exclusive":0}},"4":{"properties":{"type":0,"assignment":0,"catalog":0,"sealed":0,"term":0,"notAfter":0,"preparation":0,"packages":0,"exclusive":0,"checks":0,"mayDisconnect":0,"concurrent":0,"siblings":0}}}};
const func1 = Object.prototype.hasOwnProperty;
const pattern4 = new RegExp("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", "u");
const pattern5 = new RegExp("^[0-9a-f]{64}$", "u");
const pattern9 = new RegExp("^https:\\/\\/[\\w.:[\\]-]+$", "u");
const pattern11 = new RegExp("^[a-z][a-z0-9-]{0,62}(\\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$", "u");
const pattern13 = new RegExp("^[A-Za-z0-9._-]+(\\/[A-Za-z0-9._-]+)*$", "u");
const pattern14 = new RegExp("^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$", "u");
const pattern19 = new RegExp("^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(prepare|stage|drain|converge|undrain|job)\\/[0-9]{1,6}$", "u");
const pattern28 = new RegExp("^https?:\\/\\/[^\\s/?#][^\\s]*$", "u");
const pattern29 = new RegExp("^[A-Za-z0-9_.:-]{1,260}$", "u");
const pattern30 = new RegExp("^[a-z_][a-z0-9_-]{0,31}$", "u");
const pattern34 = new RegExp("^[0-9a-f]{12}$", "u");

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
if(data.siblings !== undefined){
let data32 = data.siblings;
const _errs95 = errors;
if(true){
if(isArray(data32)){
if(data32.length > 500){
return refuse(validate20, instancePath+path27, 29);
}
else {
var valid17 = true;
const len3 = data32.length;
for(let i3=0; i3<len3; i3++){
let data33 = data32[i3];
const _errs97 = errors;
if(true){
if(isTable(data33)){
let missing5;
if(((data33.instance === undefined) && (missing5 = "instance")) || ((data33.catalog === undefined) && (missing5 = "catalog"))){
return refuse(validate20, instancePath+path28 + i3, lacking(missing5));
}
else {
const _errs99 = errors;
for(const key5 in data33){
if(!((key5 === "instance") || (key5 === "catalog"))){
return refuse(validate20, instancePath+path28 + i3, 0);
break;
}
}
if(_errs99 === errors){
if(data33.instance !== undefined){
let data34 = data33.instance;
const _errs100 = errors;
if(true){
if(isString(data34)){
if(!pattern11.test(data34)){
return refuse(validate20, instancePath+path28 + i3+path18, 22);
}
}
else {
return refuse(validate20, instancePath+path28 + i3+path18, 1);
}
}
var valid18 = _errs100 === errors;
}
else {
var valid18 = true;
}
if(valid18){
if(data33.catalog !== undefined){
let data35 = data33.catalog;
const _errs102 = errors;
if(true){
if(isString(data35)){
if(!pattern5.test(data35)){
return refuse(validate20, instancePath+path28 + i3+path19, 8);
}
}
else {
return refuse(validate20, instancePath+path28 + i3+path19, 1);
}
}
var valid18 = _errs102 === errors;
}
else {
var valid18 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path28 + i3, 18);
}
}
var valid17 = _errs97 === errors;
if(!valid17){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path27, 14);
}
}
var valid14 = _errs95 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.packages !== undefined){
let data36 = data.packages;
const _errs104 = errors;
if(true){
if(isTable(data36)){
let missing6;
if((data36.declared === undefined) && (missing6 = "declared")){
return refuse(validate20, instancePath+path29, lacking(missing6));
}
else {
const _errs106 = errors;
for(const key6 in data36){
if(!((((key6 === "declared") || (key6 === "planned")) || (key6 === "exact")) || (key6 === "unknownFrom"))){
return refuse(validate20, instancePath+path29, 0);
break;
}
}
if(_errs106 === errors){
if(data36.declared !== undefined){
let data37 = data36.declared;
const _errs107 = errors;
if(true){
if(isArray(data37)){
if(data37.length > 1000){
return refuse(validate20, instancePath+path30, 30);
}
else {
var valid20 = true;
const len4 = data37.length;
for(let i4=0; i4<len4; i4++){
let data38 = data37[i4];
const _errs109 = errors;
if(true){
if(isTable(data38)){
let missing7;
if((data38.name === undefined) && (missing7 = "name")){
return refuse(validate20, instancePath+path31 + i4, lacking(missing7));
}
else {
const _errs111 = errors;
for(const key7 in data38){
if(!(((key7 === "name") || (key7 === "version")) || (key7 === "absent"))){
return refuse(validate20, instancePath+path31 + i4, 0);
break;
}
}
if(_errs111 === errors){
if(data38.name !== undefined){
let data39 = data38.name;
const _errs112 = errors;
if(true){
if(isString(data39)){
if(isLonger(data39, 250)){
return refuse(validate20, instancePath+path31 + i4+path22, 31);
}
}
else {
return refuse(validate20, instancePath+path31 + i4+path22, 1);
}
}
var valid21 = _errs112 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data38.version !== undefined){
let data40 = data38.version;
const _errs114 = errors;
if(true){
if(isString(data40)){
if(isLonger(data40, 200)){
return refuse(validate20, instancePath+path31 + i4+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path31 + i4+path23, 1);
}
}
var valid21 = _errs114 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data38.absent !== undefined){
let data41 = data38.absent;
const _errs116 = errors;
if(typeof data41 !== "boolean"){
return refuse(validate20, instancePath+path31 + i4+path32, 28);
}
if(true !== data41){
return refuse(validate20, instancePath+path31 + i4+path32, 2);
}
var valid21 = _errs116 === errors;
}
else {
var valid21 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path31 + i4, 18);
}
}
var valid20 = _errs109 === errors;
if(!valid20){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path30, 14);
}
}
var valid19 = _errs107 === errors;
}
else {
var valid19 = true;
}
if(valid19){
if(data36.planned !== undefined){
let data42 = data36.planned;
const _errs118 = errors;
if(true){
if(isArray(data42)){
if(data42.length > 2500){
return refuse(validate20, instancePath+path33, 32);
}
else {
var valid22 = true;
const len5 = data42.length;
for(let i5=0; i5<len5; i5++){
let data43 = data42[i5];
const _errs120 = errors;
if(true){
if(isString(data43)){
if(isLonger(data43, 500)){
return refuse(validate20, instancePath+path34 + i5, 33);
}
}
else {
return refuse(validate20, instancePath+path34 + i5, 1);
}
}
var valid22 = _errs120 === errors;
if(!valid22){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path33, 14);
}
}
var valid19 = _errs118 === errors;
}
else {
var valid19 = true;
}
if(valid19){
if(data36.exact !== undefined){
let data44 = data36.exact;
const _errs122 = errors;
if(typeof data44 !== "boolean"){
return refuse(validate20, instancePath+path35, 28);
}
if(true !== data44){
return refuse(validate20, instancePath+path35, 2);
}
var valid19 = _errs122 === errors;
}
else {
var valid19 = true;
}
if(valid19){
if(data36.unknownFrom !== undefined){
let data45 = data36.unknownFrom;
const _errs124 = errors;
if(!(isInteger(data45))){
return refuse(validate20, instancePath+path36, 3);
}
if(errors === _errs124){
if(isNumber(data45)){
if(data45 > 9007199254740991 || isNaN(data45)){
return refuse(validate20, instancePath+path36, 4);
}
else {
if(data45 < 0 || isNaN(data45)){
return refuse(validate20, instancePath+path36, 7);
}
}
}
}
var valid19 = _errs124 === errors;
}
else {
var valid19 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path29, 18);
}
}
var valid14 = _errs104 === errors;
}
else {
var valid14 = true;
}
if(valid14){
if(data.exclusive !== undefined){
let data46 = data.exclusive;
const _errs126 = errors;
if(true){
if(isTable(data46)){
let missing8;
if(((data46.catalogs === undefined) && (missing8 = "catalogs")) || ((data46.removable === undefined) && (missing8 = "removable"))){
return refuse(validate20, instancePath+path37, lacking(missing8));
}
else {
const _errs128 = errors;
for(const key8 in data46){
if(!((key8 === "catalogs") || (key8 === "removable"))){
return refuse(validate20, instancePath+path37, 0);
break;
}
}
if(_errs128 === errors){
if(data46.catalogs !== undefined){
let data47 = data46.catalogs;
const _errs129 = errors;
if(true){
if(isArray(data47)){
if(data47.length > 1000){
return refuse(validate20, instancePath+path38, 30);
}
else {
var valid24 = true;
const len6 = data47.length;
for(let i6=0; i6<len6; i6++){
let data48 = data47[i6];
const _errs131 = errors;
if(true){
if(isString(data48)){
if(!pattern5.test(data48)){
return refuse(validate20, instancePath+path39 + i6, 8);
}
}
else {
return refuse(validate20, instancePath+path39 + i6, 1);
}
}
var valid24 = _errs131 === errors;
if(!valid24){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path38, 14);
}
}
var valid23 = _errs129 === errors;
}
else {
var valid23 = true;
}
if(valid23){
if(data46.removable !== undefined){
let data49 = data46.removable;
const _errs133 = errors;
if(true){
if(isArray(data49)){
if(data49.length > 1000){
return refuse(validate20, instancePath+path40, 30);
}
else {
var valid25 = true;
const len7 = data49.length;
for(let i7=0; i7<len7; i7++){
let data50 = data49[i7];
const _errs135 = errors;
if(true){
if(isString(data50)){
if(isLonger(data50, 4096)){
return refuse(validate20, instancePath+path41 + i7, 34);
}
}
else {
return refuse(validate20, instancePath+path41 + i7, 1);
}
}
var valid25 = _errs135 === errors;
if(!valid25){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path40, 14);
}
}
var valid23 = _errs133 === errors;
}
else {
var valid23 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path37, 18);
}
}
var valid14 = _errs126 === errors;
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
const _errs137 = errors;
if(true){
if(isTable(data)){
let missing9;
if(((((((data.type === undefined) && (missing9 = "type")) || ((data.assignment === undefined) && (missing9 = "assignment"))) || ((data.catalog === undefined) && (missing9 = "catalog"))) || ((data.sealed === undefined) && (missing9 = "sealed"))) || ((data.term === undefined) && (missing9 = "term"))) || ((data.notAfter === undefined) && (missing9 = "notAfter"))){
return refuse(validate20, instancePath, lacking(missing9));
}
else {
const _errs139 = errors;
for(const key9 in data){
if(!(func1.call(schema31.oneOf[4].properties, key9))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs139 === errors){
if(data.type !== undefined){
let data51 = data.type;
const _errs140 = errors;
if(!isString(data51)){
return refuse(validate20, instancePath+path0, 1);
}
if("apply" !== data51){
return refuse(validate20, instancePath+path0, 2);
}
var valid27 = _errs140 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.assignment !== undefined){
let data52 = data.assignment;
const _errs142 = errors;
if(true){
if(isString(data52)){
if(!pattern19.test(data52)){
return refuse(validate20, instancePath+path42, 35);
}
}
else {
return refuse(validate20, instancePath+path42, 1);
}
}
var valid27 = _errs142 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.catalog !== undefined){
let data53 = data.catalog;
const _errs144 = errors;
if(true){
if(isString(data53)){
if(!pattern5.test(data53)){
return refuse(validate20, instancePath+path19, 8);
}
}
else {
return refuse(validate20, instancePath+path19, 1);
}
}
var valid27 = _errs144 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.sealed !== undefined){
let data54 = data.sealed;
const _errs146 = errors;
if(true){
if(isArray(data54)){
if(data54.length > 200){
return refuse(validate20, instancePath+path20, 23);
}
else {
var valid28 = true;
const len8 = data54.length;
for(let i8=0; i8<len8; i8++){
let data55 = data54[i8];
const _errs148 = errors;
if(true){
if(isTable(data55)){
let missing10;
if((((data55.name === undefined) && (missing10 = "name")) || ((data55.version === undefined) && (missing10 = "version"))) || ((data55.box === undefined) && (missing10 = "box"))){
return refuse(validate20, instancePath+path21 + i8, lacking(missing10));
}
else {
const _errs150 = errors;
for(const key10 in data55){
if(!(((key10 === "name") || (key10 === "version")) || (key10 === "box"))){
return refuse(validate20, instancePath+path21 + i8, 0);
break;
}
}
if(_errs150 === errors){
if(data55.name !== undefined){
let data56 = data55.name;
const _errs151 = errors;
if(true){
if(isString(data56)){
if(!pattern13.test(data56)){
return refuse(validate20, instancePath+path21 + i8+path22, 24);
}
else {
if(isLonger(data56, 200)){
return refuse(validate20, instancePath+path21 + i8+path22, 25);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i8+path22, 1);
}
}
var valid29 = _errs151 === errors;
}
else {
var valid29 = true;
}
if(valid29){
if(data55.version !== undefined){
let data57 = data55.version;
const _errs153 = errors;
if(!(isInteger(data57))){
return refuse(validate20, instancePath+path21 + i8+path23, 3);
}
if(errors === _errs153){
if(isNumber(data57)){
if(data57 > 9007199254740991 || isNaN(data57)){
return refuse(validate20, instancePath+path21 + i8+path23, 4);
}
else {
if(data57 < 1 || isNaN(data57)){
return refuse(validate20, instancePath+path21 + i8+path23, 5);
}
}
}
}
var valid29 = _errs153 === errors;
}
else {
var valid29 = true;
}
if(valid29){
if(data55.box !== undefined){
let data58 = data55.box;
const _errs155 = errors;
if(true){
if(errors === _errs155){
if(isString(data58)){
if(!pattern14.test(data58)){
return refuse(validate20, instancePath+path21 + i8+path24, 26);
}
else {
if(isLonger(data58, 65536)){
return refuse(validate20, instancePath+path21 + i8+path24, 27);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i8+path24, 1);
}
}
}
var valid29 = _errs155 === errors;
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
return refuse(validate20, instancePath+path21 + i8, 18);
}
}
var valid28 = _errs148 === errors;
if(!valid28){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path20, 14);
}
}
var valid27 = _errs146 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.term !== undefined){
let data59 = data.term;
const _errs157 = errors;
if(!(isInteger(data59))){
return refuse(validate20, instancePath+path8, 3);
}
if(errors === _errs157){
if(isNumber(data59)){
if(data59 > 9007199254740991 || isNaN(data59)){
return refuse(validate20, instancePath+path8, 4);
}
else {
if(data59 < 0 || isNaN(data59)){
return refuse(validate20, instancePath+path8, 7);
}
}
}
}
var valid27 = _errs157 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.notAfter !== undefined){
let data60 = data.notAfter;
const _errs159 = errors;
if(!(isNumber(data60))){
return refuse(validate20, instancePath+"/notAfter", 17);
}
var valid27 = _errs159 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.preparation !== undefined){
let data61 = data.preparation;
const _errs161 = errors;
if(true){
if(isTable(data61)){
let missing11;
if(((data61.packages === undefined) && (missing11 = "packages")) || ((data61.resources === undefined) && (missing11 = "resources"))){
return refuse(validate20, instancePath+path43, lacking(missing11));
}
else {
const _errs163 = errors;
for(const key11 in data61){
if(!((((key11 === "packages") || (key11 === "resources")) || (key11 === "install")) || (key11 === "installs"))){
return refuse(validate20, instancePath+path43, 0);
break;
}
}
if(_errs163 === errors){
if(data61.packages !== undefined){
let data62 = data61.packages;
const _errs164 = errors;
if(true){
if(isArray(data62)){
if(data62.length > 1500){
return refuse(validate20, instancePath+path44, 36);
}
else {
var valid31 = true;
const len9 = data62.length;
for(let i9=0; i9<len9; i9++){
let data63 = data62[i9];
const _errs166 = errors;
if(true){
if(isTable(data63)){
let missing12;
if((data63.name === undefined) && (missing12 = "name")){
return refuse(validate20, instancePath+path45 + i9, lacking(missing12));
}
else {
const _errs168 = errors;
for(const key12 in data63){
if(!((key12 === "name") || (key12 === "version"))){
return refuse(validate20, instancePath+path45 + i9, 0);
break;
}
}
if(_errs168 === errors){
if(data63.name !== undefined){
let data64 = data63.name;
const _errs169 = errors;
if(true){
if(isString(data64)){
if(isLonger(data64, 250)){
return refuse(validate20, instancePath+path45 + i9+path22, 31);
}
}
else {
return refuse(validate20, instancePath+path45 + i9+path22, 1);
}
}
var valid32 = _errs169 === errors;
}
else {
var valid32 = true;
}
if(valid32){
if(data63.version !== undefined){
let data65 = data63.version;
const _errs171 = errors;
if(true){
if(isString(data65)){
if(isLonger(data65, 200)){
return refuse(validate20, instancePath+path45 + i9+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path45 + i9+path23, 1);
}
}
var valid32 = _errs171 === errors;
}
else {
var valid32 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path45 + i9, 18);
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
var valid30 = _errs164 === errors;
}
else {
var valid30 = true;
}
if(valid30){
if(data61.resources !== undefined){
let data66 = data61.resources;
const _errs173 = errors;
if(true){
if(isArray(data66)){
if(data66.length > 1500){
return refuse(validate20, instancePath+path46, 36);
}
else {
var valid33 = true;
const len10 = data66.length;
for(let i10=0; i10<len10; i10++){
let data67 = data66[i10];
const _errs175 = errors;
if(!(isInteger(data67))){
return refuse(validate20, instancePath+path47 + i10, 3);
}
if(errors === _errs175){
if(isNumber(data67)){
if(data67 > 9007199254740991 || isNaN(data67)){
return refuse(validate20, instancePath+path47 + i10, 4);
}
else {
if(data67 < 0 || isNaN(data67)){
return refuse(validate20, instancePath+path47 + i10, 7);
}
}
}
}
var valid33 = _errs175 === errors;
if(!valid33){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path46, 14);
}
}
var valid30 = _errs173 === errors;
}
else {
var valid30 = true;
}
if(valid30){
if(data61.install !== undefined){
let data68 = data61.install;
const _errs177 = errors;
if(true){
if(isTable(data68)){
let missing13;
if(((((data68.writable === undefined) && (missing13 = "writable")) || ((data68.units === undefined) && (missing13 = "units"))) || ((data68.directories === undefined) && (missing13 = "directories"))) || ((data68.mustBeIdle === undefined) && (missing13 = "mustBeIdle"))){
return refuse(validate20, instancePath+path48, lacking(missing13));
}
else {
const _errs179 = errors;
for(const key13 in data68){
if(!((((key13 === "writable") || (key13 === "units")) || (key13 === "directories")) || (key13 === "mustBeIdle"))){
return refuse(validate20, instancePath+path48, 0);
break;
}
}
if(_errs179 === errors){
if(data68.writable !== undefined){
let data69 = data68.writable;
const _errs180 = errors;
if(true){
if(isArray(data69)){
if(data69.length > 1500){
return refuse(validate20, instancePath+path49, 36);
}
else {
var valid35 = true;
const len11 = data69.length;
for(let i11=0; i11<len11; i11++){
let data70 = data69[i11];
const _errs182 = errors;
if(!(isInteger(data70))){
return refuse(validate20, instancePath+path50 + i11, 3);
}
if(errors === _errs182){
if(isNumber(data70)){
if(data70 > 9007199254740991 || isNaN(data70)){
return refuse(validate20, instancePath+path50 + i11, 4);
}
else {
if(data70 < 0 || isNaN(data70)){
return refuse(validate20, instancePath+path50 + i11, 7);
}
}
}
}
var valid35 = _errs182 === errors;
if(!valid35){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path49, 14);
}
}
var valid34 = _errs180 === errors;
}
else {
var valid34 = true;
}
if(valid34){
if(data68.units !== undefined){
let data71 = data68.units;
const _errs184 = errors;
if(true){
if(isArray(data71)){
if(data71.length > 100){
return refuse(validate20, instancePath+path51, 37);
}
else {
var valid36 = true;
const len12 = data71.length;
for(let i12=0; i12<len12; i12++){
let data72 = data71[i12];
const _errs186 = errors;
if(true){
if(isString(data72)){
if(isLonger(data72, 250)){
return refuse(validate20, instancePath+path52 + i12, 31);
}
}
else {
return refuse(validate20, instancePath+path52 + i12, 1);
}
}
var valid36 = _errs186 === errors;
if(!valid36){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path51, 14);
}
}
var valid34 = _errs184 === errors;
}
else {
var valid34 = true;
}
if(valid34){
if(data68.directories !== undefined){
let data73 = data68.directories;
const _errs188 = errors;
if(true){
if(isArray(data73)){
if(data73.length > 100){
return refuse(validate20, instancePath+path53, 37);
}
else {
var valid37 = true;
const len13 = data73.length;
for(let i13=0; i13<len13; i13++){
let data74 = data73[i13];
const _errs190 = errors;
if(true){
if(isString(data74)){
if(isLonger(data74, 250)){
return refuse(validate20, instancePath+path54 + i13, 31);
}
}
else {
return refuse(validate20, instancePath+path54 + i13, 1);
}
}
var valid37 = _errs190 === errors;
if(!valid37){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path53, 14);
}
}
var valid34 = _errs188 === errors;
}
else {
var valid34 = true;
}
if(valid34){
if(data68.mustBeIdle !== undefined){
const _errs192 = errors;
if(typeof data68.mustBeIdle !== "boolean"){
return refuse(validate20, instancePath+"/preparation/install/mustBeIdle", 28);
}
var valid34 = _errs192 === errors;
}
else {
var valid34 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path48, 18);
}
}
var valid30 = _errs177 === errors;
}
else {
var valid30 = true;
}
if(valid30){
if(data61.installs !== undefined){
let data76 = data61.installs;
const _errs194 = errors;
if(true){
if(isArray(data76)){
if(data76.length > 16){
return refuse(validate20, instancePath+path55, 38);
}
}
else {
return refuse(validate20, instancePath+path55, 14);
}
}
var valid30 = _errs194 === errors;
}
else {
var valid30 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path43, 18);
}
}
var valid27 = _errs161 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.packages !== undefined){
let data77 = data.packages;
const _errs196 = errors;
if(true){
if(isTable(data77)){
let missing14;
if((data77.declared === undefined) && (missing14 = "declared")){
return refuse(validate20, instancePath+path29, lacking(missing14));
}
else {
const _errs198 = errors;
for(const key14 in data77){
if(!((((key14 === "declared") || (key14 === "planned")) || (key14 === "exact")) || (key14 === "unknownFrom"))){
return refuse(validate20, instancePath+path29, 0);
break;
}
}
if(_errs198 === errors){
if(data77.declared !== undefined){
let data78 = data77.declared;
const _errs199 = errors;
if(true){
if(isArray(data78)){
if(data78.length > 1000){
return refuse(validate20, instancePath+path30, 30);
}
else {
var valid39 = true;
const len14 = data78.length;
for(let i14=0; i14<len14; i14++){
let data79 = data78[i14];
const _errs201 = errors;
if(true){
if(isTable(data79)){
let missing15;
if((data79.name === undefined) && (missing15 = "name")){
return refuse(validate20, instancePath+path31 + i14, lacking(missing15));
}
else {
const _errs203 = errors;
for(const key15 in data79){
if(!(((key15 === "name") || (key15 === "version")) || (key15 === "absent"))){
return refuse(validate20, instancePath+path31 + i14, 0);
break;
}
}
if(_errs203 === errors){
if(data79.name !== undefined){
let data80 = data79.name;
const _errs204 = errors;
if(true){
if(isString(data80)){
if(isLonger(data80, 250)){
return refuse(validate20, instancePath+path31 + i14+path22, 31);
}
}
else {
return refuse(validate20, instancePath+path31 + i14+path22, 1);
}
}
var valid40 = _errs204 === errors;
}
else {
var valid40 = true;
}
if(valid40){
if(data79.version !== undefined){
let data81 = data79.version;
const _errs206 = errors;
if(true){
if(isString(data81)){
if(isLonger(data81, 200)){
return refuse(validate20, instancePath+path31 + i14+path23, 25);
}
}
else {
return refuse(validate20, instancePath+path31 + i14+path23, 1);
}
}
var valid40 = _errs206 === errors;
}
else {
var valid40 = true;
}
if(valid40){
if(data79.absent !== undefined){
let data82 = data79.absent;
const _errs208 = errors;
if(typeof data82 !== "boolean"){
return refuse(validate20, instancePath+path31 + i14+path32, 28);
}
if(true !== data82){
return refuse(validate20, instancePath+path31 + i14+path32, 2);
}
var valid40 = _errs208 === errors;
}
else {
var valid40 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path31 + i14, 18);
}
}
var valid39 = _errs201 === errors;
if(!valid39){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path30, 14);
}
}
var valid38 = _errs199 === errors;
}
else {
var valid38 = true;
}
if(valid38){
if(data77.planned !== undefined){
let data83 = data77.planned;
const _errs210 = errors;
if(true){
if(isArray(data83)){
if(data83.length > 2500){
return refuse(validate20, instancePath+path33, 32);
}
else {
var valid41 = true;
const len15 = data83.length;
for(let i15=0; i15<len15; i15++){
let data84 = data83[i15];
const _errs212 = errors;
if(true){
if(isString(data84)){
if(isLonger(data84, 500)){
return refuse(validate20, instancePath+path34 + i15, 33);
}
}
else {
return refuse(validate20, instancePath+path34 + i15, 1);
}
}
var valid41 = _errs212 === errors;
if(!valid41){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path33, 14);
}
}
var valid38 = _errs210 === errors;
}
else {
var valid38 = true;
}
if(valid38){
if(data77.exact !== undefined){
let data85 = data77.exact;
const _errs214 = errors;
if(typeof data85 !== "boolean"){
return refuse(validate20, instancePath+path35, 28);
}
if(true !== data85){
return refuse(validate20, instancePath+path35, 2);
}
var valid38 = _errs214 === errors;
}
else {
var valid38 = true;
}
if(valid38){
if(data77.unknownFrom !== undefined){
let data86 = data77.unknownFrom;
const _errs216 = errors;
if(!(isInteger(data86))){
return refuse(validate20, instancePath+path36, 3);
}
if(errors === _errs216){
if(isNumber(data86)){
if(data86 > 9007199254740991 || isNaN(data86)){
return refuse(validate20, instancePath+path36, 4);
}
else {
if(data86 < 0 || isNaN(data86)){
return refuse(validate20, instancePath+path36, 7);
}
}
}
}
var valid38 = _errs216 === errors;
}
else {
var valid38 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path29, 18);
}
}
var valid27 = _errs196 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.exclusive !== undefined){
let data87 = data.exclusive;
const _errs218 = errors;
if(true){
if(isTable(data87)){
let missing16;
if(((data87.catalogs === undefined) && (missing16 = "catalogs")) || ((data87.removable === undefined) && (missing16 = "removable"))){
return refuse(validate20, instancePath+path37, lacking(missing16));
}
else {
const _errs220 = errors;
for(const key16 in data87){
if(!((key16 === "catalogs") || (key16 === "removable"))){
return refuse(validate20, instancePath+path37, 0);
break;
}
}
if(_errs220 === errors){
if(data87.catalogs !== undefined){
let data88 = data87.catalogs;
const _errs221 = errors;
if(true){
if(isArray(data88)){
if(data88.length > 1000){
return refuse(validate20, instancePath+path38, 30);
}
else {
var valid43 = true;
const len16 = data88.length;
for(let i16=0; i16<len16; i16++){
let data89 = data88[i16];
const _errs223 = errors;
if(true){
if(isString(data89)){
if(!pattern5.test(data89)){
return refuse(validate20, instancePath+path39 + i16, 8);
}
}
else {
return refuse(validate20, instancePath+path39 + i16, 1);
}
}
var valid43 = _errs223 === errors;
if(!valid43){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path38, 14);
}
}
var valid42 = _errs221 === errors;
}
else {
var valid42 = true;
}
if(valid42){
if(data87.removable !== undefined){
let data90 = data87.removable;
const _errs225 = errors;
if(true){
if(isArray(data90)){
if(data90.length > 1000){
return refuse(validate20, instancePath+path40, 30);
}
else {
var valid44 = true;
const len17 = data90.length;
for(let i17=0; i17<len17; i17++){
let data91 = data90[i17];
const _errs227 = errors;
if(true){
if(isString(data91)){
if(isLonger(data91, 4096)){
return refuse(validate20, instancePath+path41 + i17, 34);
}
}
else {
return refuse(validate20, instancePath+path41 + i17, 1);
}
}
var valid44 = _errs227 === errors;
if(!valid44){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path40, 14);
}
}
var valid42 = _errs225 === errors;
}
else {
var valid42 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path37, 18);
}
}
var valid27 = _errs218 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.checks !== undefined){
let data92 = data.checks;
const _errs229 = errors;
if(true){
if(isTable(data92)){
let missing17;
if((data92.mayStop === undefined) && (missing17 = "mayStop")){
return refuse(validate20, instancePath+path56, lacking(missing17));
}
else {
const _errs231 = errors;
for(const key17 in data92){
if(!((key17 === "mayStop") || (key17 === "noUndo"))){
return refuse(validate20, instancePath+path56, 0);
break;
}
}
if(_errs231 === errors){
if(data92.mayStop !== undefined){
let data93 = data92.mayStop;
const _errs232 = errors;
if(true){
if(isArray(data93)){
if(data93.length > 1024){
return refuse(validate20, instancePath+path57, 39);
}
else {
var valid46 = true;
const len18 = data93.length;
for(let i18=0; i18<len18; i18++){
let data94 = data93[i18];
const _errs234 = errors;
if(true){
if(isString(data94)){
if(isLonger(data94, 300)){
return refuse(validate20, instancePath+path58 + i18, 13);
}
}
else {
return refuse(validate20, instancePath+path58 + i18, 1);
}
}
var valid46 = _errs234 === errors;
if(!valid46){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path57, 14);
}
}
var valid45 = _errs232 === errors;
}
else {
var valid45 = true;
}
if(valid45){
if(data92.noUndo !== undefined){
let data95 = data92.noUndo;
const _errs236 = errors;
if(true){
if(isString(data95)){
if(isLonger(data95, 1024)){
return refuse(validate20, instancePath+path59, 40);
}
}
else {
return refuse(validate20, instancePath+path59, 1);
}
}
var valid45 = _errs236 === errors;
}
else {
var valid45 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path56, 18);
}
}
var valid27 = _errs229 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.mayDisconnect !== undefined){
let data96 = data.mayDisconnect;
const _errs238 = errors;
if(typeof data96 !== "boolean"){
return refuse(validate20, instancePath+path60, 28);
}
if(true !== data96){
return refuse(validate20, instancePath+path60, 2);
}
var valid27 = _errs238 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.concurrent !== undefined){
let data97 = data.concurrent;
const _errs240 = errors;
if(!isString(data97)){
return refuse(validate20, instancePath+path61, 1);
}
if(!((data97 === "commands") || (data97 === "resources"))){
return refuse(validate20, instancePath+path61, 41);
}
var valid27 = _errs240 === errors;
}
else {
var valid27 = true;
}
if(valid27){
if(data.siblings !== undefined){
let data98 = data.siblings;
const _errs242 = errors;
if(true){
if(isArray(data98)){
if(data98.length > 500){
return refuse(validate20, instancePath+path27, 29);
}
else {
var valid47 = true;
const len19 = data98.length;
for(let i19=0; i19<len19; i19++){
let data99 = data98[i19];
const _errs244 = errors;
if(true){
if(isTable(data99)){
let missing18;
if(((data99.instance === undefined) && (missing18 = "instance")) || ((data99.catalog === undefined) && (missing18 = "catalog"))){
return refuse(validate20, instancePath+path28 + i19, lacking(missing18));
}
else {
const _errs246 = errors;
for(const key18 in data99){
if(!((((key18 === "instance") || (key18 === "catalog")) || (key18 === "applied")) || (key18 === "due"))){
return refuse(validate20, instancePath+path28 + i19, 0);
break;
}
}
if(_errs246 === errors){
if(data99.instance !== undefined){
let data100 = data99.instance;
const _errs247 = errors;
if(true){
if(isString(data100)){
if(!pattern11.test(data100)){
return refuse(validate20, instancePath+path28 + i19+path18, 22);
}
}
else {
return refuse(validate20, instancePath+path28 + i19+path18, 1);
}
}
var valid48 = _errs247 === errors;
}
else {
var valid48 = true;
}
if(valid48){
if(data99.catalog !== undefined){
let data101 = data99.catalog;
const _errs249 = errors;
if(true){
if(isString(data101)){
if(!pattern5.test(data101)){
return refuse(validate20, instancePath+path28 + i19+path19, 8);
}
}
else {
return refuse(validate20, instancePath+path28 + i19+path19, 1);
}
}
var valid48 = _errs249 === errors;
}
else {
var valid48 = true;
}
if(valid48){
if(data99.applied !== undefined){
let data102 = data99.applied;
const _errs251 = errors;
if(true){
if(isString(data102)){
if(!pattern5.test(data102)){
return refuse(validate20, instancePath+path28 + i19+path26, 8);
}
}
else {
return refuse(validate20, instancePath+path28 + i19+path26, 1);
}
}
var valid48 = _errs251 === errors;
}
else {
var valid48 = true;
}
if(valid48){
if(data99.due !== undefined){
let data103 = data99.due;
const _errs253 = errors;
if(typeof data103 !== "boolean"){
return refuse(validate20, instancePath+path28 + i19+path62, 28);
}
if(true !== data103){
return refuse(validate20, instancePath+path28 + i19+path62, 2);
}
var valid48 = _errs253 === errors;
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
return refuse(validate20, instancePath+path28 + i19, 18);
}
}
var valid47 = _errs244 === errors;
if(!valid47){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path27, 14);
}
}
var valid27 = _errs242 === errors;
}
else {
var valid27 = true;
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
if(props0 !== true){
props0 = true;
}
}
else if(tag0 === "cancel"){
const _errs255 = errors;
if(true){
if(isTable(data)){
let missing19;
if(((data.type === undefined) && (missing19 = "type")) || ((data.assignment === undefined) && (missing19 = "assignment"))){
return refuse(validate20, instancePath, lacking(missing19));
}
else {
const _errs257 = errors;
for(const key19 in data){
if(!(((key19 === "type") || (key19 === "assignment")) || (key19 === "kill"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs257 === errors){
if(data.type !== undefined){
let data104 = data.type;
const _errs258 = errors;
if(!isString(data104)){
return refuse(validate20, instancePath+path0, 1);
}
if("cancel" !== data104){
return refuse(validate20, instancePath+path0, 2);
}
var valid50 = _errs258 === errors;
}
else {
var valid50 = true;
}
if(valid50){
if(data.assignment !== undefined){
let data105 = data.assignment;
const _errs260 = errors;
if(true){
if(isString(data105)){
if(!pattern19.test(data105)){
return refuse(validate20, instancePath+path42, 35);
}
}
else {
return refuse(validate20, instancePath+path42, 1);
}
}
var valid50 = _errs260 === errors;
}
else {
var valid50 = true;
}
if(valid50){
if(data.kill !== undefined){
const _errs262 = errors;
if(typeof data.kill !== "boolean"){
return refuse(validate20, instancePath+"/kill", 28);
}
var valid50 = _errs262 === errors;
}
else {
var valid50 = true;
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
const _errs264 = errors;
if(true){
if(isTable(data)){
let missing20;
if(((((data.type === undefined) && (missing20 = "type")) || ((data.id === undefined) && (missing20 = "id"))) || ((data.asks === undefined) && (missing20 = "asks"))) || ((data.sealed === undefined) && (missing20 = "sealed"))){
return refuse(validate20, instancePath, lacking(missing20));
}
else {
const _errs266 = errors;
for(const key20 in data){
if(!((((key20 === "type") || (key20 === "id")) || (key20 === "asks")) || (key20 === "sealed"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs266 === errors){
if(data.type !== undefined){
let data107 = data.type;
const _errs267 = errors;
if(!isString(data107)){
return refuse(validate20, instancePath+path0, 1);
}
if("question" !== data107){
return refuse(validate20, instancePath+path0, 2);
}
var valid52 = _errs267 === errors;
}
else {
var valid52 = true;
}
if(valid52){
if(data.id !== undefined){
let data108 = data.id;
const _errs269 = errors;
if(true){
if(isString(data108)){
if(isLonger(data108, 64)){
return refuse(validate20, instancePath+path17, 20);
}
else {
if(data108.length < 1){
return refuse(validate20, instancePath+path17, 21);
}
}
}
else {
return refuse(validate20, instancePath+path17, 1);
}
}
var valid52 = _errs269 === errors;
}
else {
var valid52 = true;
}
if(valid52){
if(data.asks !== undefined){
let data109 = data.asks;
const _errs271 = errors;
if(true){
if(isArray(data109)){
if(data109.length > 64){
return refuse(validate20, instancePath+path63, 42);
}
else {
if(data109.length < 1){
return refuse(validate20, instancePath+path63, 43);
}
else {
var valid53 = true;
const len20 = data109.length;
for(let i20=0; i20<len20; i20++){
let data110 = data109[i20];
const _errs273 = errors;
if(true){
if(isTable(data110)){
const tag1 = data110.ask;
if(typeof tag1 == "string"){
if(tag1 === "tcp"){
const _errs276 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing21;
if(((data110.ask === undefined) && (missing21 = "ask")) || ((data110.port === undefined) && (missing21 = "port"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing21));
}
else {
const _errs278 = errors;
for(const key21 in data110){
if(!((((key21 === "ask") || (key21 === "host")) || (key21 === "port")) || (key21 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs278 === errors){
if(data110.ask !== undefined){
let data111 = data110.ask;
const _errs279 = errors;
if(!isString(data111)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("tcp" !== data111){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid56 = _errs279 === errors;
}
else {
var valid56 = true;
}
if(valid56){
if(data110.host !== undefined){
let data112 = data110.host;
const _errs281 = errors;
if(true){
if(isString(data112)){
if(isLonger(data112, 255)){
return refuse(validate20, instancePath+path64 + i20+path2, 44);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path2, 1);
}
}
var valid56 = _errs281 === errors;
}
else {
var valid56 = true;
}
if(valid56){
if(data110.port !== undefined){
let data113 = data110.port;
const _errs283 = errors;
if(!(isInteger(data113))){
return refuse(validate20, instancePath+path64 + i20+path66, 3);
}
if(errors === _errs283){
if(isNumber(data113)){
if(data113 > 65535 || isNaN(data113)){
return refuse(validate20, instancePath+path64 + i20+path66, 45);
}
else {
if(data113 < 1 || isNaN(data113)){
return refuse(validate20, instancePath+path64 + i20+path66, 5);
}
}
}
}
var valid56 = _errs283 === errors;
}
else {
var valid56 = true;
}
if(valid56){
let data114 = data110.timeoutMs;
const _errs285 = errors;
if(!(isInteger(data114))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs285){
if(isNumber(data114)){
if(data114 > 60000 || isNaN(data114)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data114 < 100 || isNaN(data114)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid56 = _errs285 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
var props1 = true;
}
else if(tag1 === "http"){
const _errs287 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing22;
if(((data110.ask === undefined) && (missing22 = "ask")) || ((data110.url === undefined) && (missing22 = "url"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing22));
}
else {
const _errs289 = errors;
for(const key22 in data110){
if(!((((key22 === "ask") || (key22 === "url")) || (key22 === "headers")) || (key22 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs289 === errors){
if(data110.ask !== undefined){
let data115 = data110.ask;
const _errs290 = errors;
if(!isString(data115)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("http" !== data115){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid58 = _errs290 === errors;
}
else {
var valid58 = true;
}
if(valid58){
if(data110.url !== undefined){
let data116 = data110.url;
const _errs292 = errors;
if(true){
if(isString(data116)){
if(!pattern28.test(data116)){
return refuse(validate20, instancePath+path64 + i20+path68, 48);
}
else {
if(isLonger(data116, 2048)){
return refuse(validate20, instancePath+path64 + i20+path68, 49);
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path68, 1);
}
}
var valid58 = _errs292 === errors;
}
else {
var valid58 = true;
}
if(valid58){
if(data110.headers !== undefined){
let data117 = data110.headers;
const _errs294 = errors;
if(true){
if(isTable(data117)){
const _errs296 = errors;
for(const key23 in data117){
if(!((key23 === "Host") || (key23 === "X-Forwarded-Proto"))){
return refuse(validate20, instancePath+path64 + i20+path69, 0);
break;
}
}
if(_errs296 === errors){
if(data117.Host !== undefined){
let data118 = data117.Host;
const _errs297 = errors;
if(true){
if(isString(data118)){
if(!pattern29.test(data118)){
return refuse(validate20, instancePath+path64 + i20+path70, 50);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path70, 1);
}
}
var valid59 = _errs297 === errors;
}
else {
var valid59 = true;
}
if(valid59){
if(data117["X-Forwarded-Proto"] !== undefined){
let data119 = data117["X-Forwarded-Proto"];
const _errs299 = errors;
if(!isString(data119)){
return refuse(validate20, instancePath+path64 + i20+"/headers/X-Forwarded-Proto", 1);
}
if(!((data119 === "http") || (data119 === "https"))){
return refuse(validate20, instancePath+path64 + i20+"/headers/X-Forwarded-Proto", 41);
}
var valid59 = _errs299 === errors;
}
else {
var valid59 = true;
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path69, 18);
}
}
var valid58 = _errs294 === errors;
}
else {
var valid58 = true;
}
if(valid58){
let data120 = data110.timeoutMs;
const _errs301 = errors;
if(!(isInteger(data120))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs301){
if(isNumber(data120)){
if(data120 > 60000 || isNaN(data120)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data120 < 100 || isNaN(data120)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid58 = _errs301 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "file"){
const _errs303 = errors;
if(true){
if(isTable(data110)){
let missing23;
if(((data110.ask === undefined) && (missing23 = "ask")) || ((data110.path === undefined) && (missing23 = "path"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing23));
}
else {
const _errs305 = errors;
for(const key24 in data110){
if(!(((key24 === "ask") || (key24 === "path")) || (key24 === "as"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs305 === errors){
if(data110.ask !== undefined){
let data121 = data110.ask;
const _errs306 = errors;
if(!isString(data121)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("file" !== data121){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid61 = _errs306 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data110.path !== undefined){
let data122 = data110.path;
const _errs308 = errors;
if(true){
if(isString(data122)){
if(isLonger(data122, 4096)){
return refuse(validate20, instancePath+path64 + i20+path71, 34);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path71, 1);
}
}
var valid61 = _errs308 === errors;
}
else {
var valid61 = true;
}
if(valid61){
if(data110.as !== undefined){
let data123 = data110.as;
const _errs310 = errors;
if(!isString(data123)){
return refuse(validate20, instancePath+path64 + i20+path72, 1);
}
if(!((data123 === "digest") || (data123 === "bytes"))){
return refuse(validate20, instancePath+path64 + i20+path72, 41);
}
var valid61 = _errs310 === errors;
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
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "unit"){
const _errs312 = errors;
if(true){
if(isTable(data110)){
let missing24;
if(((data110.ask === undefined) && (missing24 = "ask")) || ((data110.name === undefined) && (missing24 = "name"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing24));
}
else {
const _errs314 = errors;
for(const key25 in data110){
if(!((key25 === "ask") || (key25 === "name"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs314 === errors){
if(data110.ask !== undefined){
let data124 = data110.ask;
const _errs315 = errors;
if(!isString(data124)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("unit" !== data124){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid63 = _errs315 === errors;
}
else {
var valid63 = true;
}
if(valid63){
if(data110.name !== undefined){
let data125 = data110.name;
const _errs317 = errors;
if(true){
if(isString(data125)){
if(isLonger(data125, 256)){
return refuse(validate20, instancePath+path64 + i20+path22, 51);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path22, 1);
}
}
var valid63 = _errs317 === errors;
}
else {
var valid63 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "redis"){
const _errs319 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing25;
if((((data110.ask === undefined) && (missing25 = "ask")) || ((data110.port === undefined) && (missing25 = "port"))) || ((data110.words === undefined) && (missing25 = "words"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing25));
}
else {
const _errs321 = errors;
for(const key26 in data110){
if(!((((((key26 === "ask") || (key26 === "host")) || (key26 === "port")) || (key26 === "words")) || (key26 === "password")) || (key26 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs321 === errors){
if(data110.ask !== undefined){
let data126 = data110.ask;
const _errs322 = errors;
if(!isString(data126)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("redis" !== data126){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid65 = _errs322 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data110.host !== undefined){
let data127 = data110.host;
const _errs324 = errors;
if(true){
if(isString(data127)){
if(isLonger(data127, 255)){
return refuse(validate20, instancePath+path64 + i20+path2, 44);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path2, 1);
}
}
var valid65 = _errs324 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data110.port !== undefined){
let data128 = data110.port;
const _errs326 = errors;
if(!(isInteger(data128))){
return refuse(validate20, instancePath+path64 + i20+path66, 3);
}
if(errors === _errs326){
if(isNumber(data128)){
if(data128 > 65535 || isNaN(data128)){
return refuse(validate20, instancePath+path64 + i20+path66, 45);
}
else {
if(data128 < 1 || isNaN(data128)){
return refuse(validate20, instancePath+path64 + i20+path66, 5);
}
}
}
}
var valid65 = _errs326 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data110.words !== undefined){
let data129 = data110.words;
const _errs328 = errors;
if(true){
if(isArray(data129)){
if(data129.length > 16){
return refuse(validate20, instancePath+path64 + i20+path73, 38);
}
else {
if(data129.length < 1){
return refuse(validate20, instancePath+path64 + i20+path73, 43);
}
else {
var valid66 = true;
const len21 = data129.length;
for(let i21=0; i21<len21; i21++){
let data130 = data129[i21];
const _errs330 = errors;
if(true){
if(isString(data130)){
if(isLonger(data130, 1024)){
return refuse(validate20, instancePath+path64 + i20+path74 + i21, 40);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path74 + i21, 1);
}
}
var valid66 = _errs330 === errors;
if(!valid66){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path73, 14);
}
}
var valid65 = _errs328 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data110.password !== undefined){
let data131 = data110.password;
const _errs332 = errors;
if(true){
if(isString(data131)){
if(isLonger(data131, 1024)){
return refuse(validate20, instancePath+path64 + i20+path75, 40);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path75, 1);
}
}
var valid65 = _errs332 === errors;
}
else {
var valid65 = true;
}
if(valid65){
let data132 = data110.timeoutMs;
const _errs334 = errors;
if(!(isInteger(data132))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs334){
if(isNumber(data132)){
if(data132 > 60000 || isNaN(data132)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data132 < 100 || isNaN(data132)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid65 = _errs334 === errors;
}
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "command"){
const _errs336 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing26;
if(((data110.ask === undefined) && (missing26 = "ask")) || ((data110.argv === undefined) && (missing26 = "argv"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing26));
}
else {
const _errs338 = errors;
for(const key27 in data110){
if(!(((((key27 === "ask") || (key27 === "argv")) || (key27 === "group")) || (key27 === "reads")) || (key27 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs338 === errors){
if(data110.ask !== undefined){
let data133 = data110.ask;
const _errs339 = errors;
if(!isString(data133)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("command" !== data133){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid68 = _errs339 === errors;
}
else {
var valid68 = true;
}
if(valid68){
if(data110.argv !== undefined){
let data134 = data110.argv;
const _errs341 = errors;
if(true){
if(isArray(data134)){
if(data134.length > 256){
return refuse(validate20, instancePath+path64 + i20+path76, 52);
}
else {
if(data134.length < 1){
return refuse(validate20, instancePath+path64 + i20+path76, 43);
}
else {
var valid69 = true;
const len22 = data134.length;
for(let i22=0; i22<len22; i22++){
let data135 = data134[i22];
const _errs343 = errors;
if(true){
if(isString(data135)){
if(isLonger(data135, 4096)){
return refuse(validate20, instancePath+path64 + i20+path77 + i22, 34);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path77 + i22, 1);
}
}
var valid69 = _errs343 === errors;
if(!valid69){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path76, 14);
}
}
var valid68 = _errs341 === errors;
}
else {
var valid68 = true;
}
if(valid68){
if(data110.group !== undefined){
let data136 = data110.group;
const _errs345 = errors;
if(true){
if(isString(data136)){
if(!pattern30.test(data136)){
return refuse(validate20, instancePath+path64 + i20+path78, 53);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path78, 1);
}
}
var valid68 = _errs345 === errors;
}
else {
var valid68 = true;
}
if(valid68){
if(data110.reads !== undefined){
let data137 = data110.reads;
const _errs347 = errors;
if(!isString(data137)){
return refuse(validate20, instancePath+path64 + i20+path79, 1);
}
if("everything" !== data137){
return refuse(validate20, instancePath+path64 + i20+path79, 2);
}
var valid68 = _errs347 === errors;
}
else {
var valid68 = true;
}
if(valid68){
let data138 = data110.timeoutMs;
const _errs349 = errors;
if(!(isInteger(data138))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs349){
if(isNumber(data138)){
if(data138 > 60000 || isNaN(data138)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data138 < 100 || isNaN(data138)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid68 = _errs349 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "clock"){
const _errs351 = errors;
if(true){
if(isTable(data110)){
let missing27;
if((data110.ask === undefined) && (missing27 = "ask")){
return refuse(validate20, instancePath+path64 + i20, lacking(missing27));
}
else {
const _errs353 = errors;
for(const key28 in data110){
if(!(key28 === "ask")){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs353 === errors){
if(data110.ask !== undefined){
let data139 = data110.ask;
if(!isString(data139)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("clock" !== data139){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "ports"){
const _errs356 = errors;
if(true){
if(isTable(data110)){
let missing28;
if(((data110.ask === undefined) && (missing28 = "ask")) || ((data110.ports === undefined) && (missing28 = "ports"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing28));
}
else {
const _errs358 = errors;
for(const key29 in data110){
if(!((key29 === "ask") || (key29 === "ports"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs358 === errors){
if(data110.ask !== undefined){
let data140 = data110.ask;
const _errs359 = errors;
if(!isString(data140)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("ports" !== data140){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid73 = _errs359 === errors;
}
else {
var valid73 = true;
}
if(valid73){
if(data110.ports !== undefined){
let data141 = data110.ports;
const _errs361 = errors;
if(true){
if(isArray(data141)){
if(data141.length > 256){
return refuse(validate20, instancePath+path64 + i20+path80, 52);
}
else {
var valid74 = true;
const len23 = data141.length;
for(let i23=0; i23<len23; i23++){
let data142 = data141[i23];
const _errs363 = errors;
if(true){
if(isTable(data142)){
let missing29;
if(((data142.transport === undefined) && (missing29 = "transport")) || ((data142.port === undefined) && (missing29 = "port"))){
return refuse(validate20, instancePath+path64 + i20+path81 + i23, lacking(missing29));
}
else {
const _errs365 = errors;
for(const key30 in data142){
if(!((key30 === "transport") || (key30 === "port"))){
return refuse(validate20, instancePath+path64 + i20+path81 + i23, 0);
break;
}
}
if(_errs365 === errors){
if(data142.transport !== undefined){
let data143 = data142.transport;
const _errs366 = errors;
if(!isString(data143)){
return refuse(validate20, instancePath+path64 + i20+path81 + i23+path82, 1);
}
if(!((data143 === "tcp") || (data143 === "udp"))){
return refuse(validate20, instancePath+path64 + i20+path81 + i23+path82, 41);
}
var valid75 = _errs366 === errors;
}
else {
var valid75 = true;
}
if(valid75){
if(data142.port !== undefined){
let data144 = data142.port;
const _errs368 = errors;
if(!(isInteger(data144))){
return refuse(validate20, instancePath+path64 + i20+path81 + i23+path66, 3);
}
if(errors === _errs368){
if(isNumber(data144)){
if(data144 > 65535 || isNaN(data144)){
return refuse(validate20, instancePath+path64 + i20+path81 + i23+path66, 45);
}
else {
if(data144 < 1 || isNaN(data144)){
return refuse(validate20, instancePath+path64 + i20+path81 + i23+path66, 5);
}
}
}
}
var valid75 = _errs368 === errors;
}
else {
var valid75 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path81 + i23, 18);
}
}
var valid74 = _errs363 === errors;
if(!valid74){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path80, 14);
}
}
var valid73 = _errs361 === errors;
}
else {
var valid73 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "lookup"){
const _errs370 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing30;
if(((data110.ask === undefined) && (missing30 = "ask")) || ((data110.name === undefined) && (missing30 = "name"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing30));
}
else {
const _errs372 = errors;
for(const key31 in data110){
if(!(((key31 === "ask") || (key31 === "name")) || (key31 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs372 === errors){
if(data110.ask !== undefined){
let data145 = data110.ask;
const _errs373 = errors;
if(!isString(data145)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("lookup" !== data145){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid77 = _errs373 === errors;
}
else {
var valid77 = true;
}
if(valid77){
if(data110.name !== undefined){
let data146 = data110.name;
const _errs375 = errors;
if(true){
if(isString(data146)){
if(isLonger(data146, 253)){
return refuse(validate20, instancePath+path64 + i20+path22, 54);
}
else {
if(data146.length < 1){
return refuse(validate20, instancePath+path64 + i20+path22, 21);
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path22, 1);
}
}
var valid77 = _errs375 === errors;
}
else {
var valid77 = true;
}
if(valid77){
let data147 = data110.timeoutMs;
const _errs377 = errors;
if(!(isInteger(data147))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs377){
if(isNumber(data147)){
if(data147 > 60000 || isNaN(data147)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data147 < 100 || isNaN(data147)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid77 = _errs377 === errors;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "listen"){
const _errs379 = errors;
if(true){
if(isTable(data110)){
let missing31;
if(((((data110.ask === undefined) && (missing31 = "ask")) || ((data110.transport === undefined) && (missing31 = "transport"))) || ((data110.port === undefined) && (missing31 = "port"))) || ((data110.forMs === undefined) && (missing31 = "forMs"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing31));
}
else {
const _errs381 = errors;
for(const key32 in data110){
if(!((((key32 === "ask") || (key32 === "transport")) || (key32 === "port")) || (key32 === "forMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs381 === errors){
if(data110.ask !== undefined){
let data148 = data110.ask;
const _errs382 = errors;
if(!isString(data148)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("listen" !== data148){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid79 = _errs382 === errors;
}
else {
var valid79 = true;
}
if(valid79){
if(data110.transport !== undefined){
let data149 = data110.transport;
const _errs384 = errors;
if(!isString(data149)){
return refuse(validate20, instancePath+path64 + i20+path82, 1);
}
if(!((data149 === "tcp") || (data149 === "udp"))){
return refuse(validate20, instancePath+path64 + i20+path82, 41);
}
var valid79 = _errs384 === errors;
}
else {
var valid79 = true;
}
if(valid79){
if(data110.port !== undefined){
let data150 = data110.port;
const _errs386 = errors;
if(!(isInteger(data150))){
return refuse(validate20, instancePath+path64 + i20+path66, 3);
}
if(errors === _errs386){
if(isNumber(data150)){
if(data150 > 65535 || isNaN(data150)){
return refuse(validate20, instancePath+path64 + i20+path66, 45);
}
else {
if(data150 < 1 || isNaN(data150)){
return refuse(validate20, instancePath+path64 + i20+path66, 5);
}
}
}
}
var valid79 = _errs386 === errors;
}
else {
var valid79 = true;
}
if(valid79){
if(data110.forMs !== undefined){
let data151 = data110.forMs;
const _errs388 = errors;
if(!(isInteger(data151))){
return refuse(validate20, instancePath+path64 + i20+path83, 3);
}
if(errors === _errs388){
if(isNumber(data151)){
if(data151 > 60000 || isNaN(data151)){
return refuse(validate20, instancePath+path64 + i20+path83, 46);
}
else {
if(data151 < 100 || isNaN(data151)){
return refuse(validate20, instancePath+path64 + i20+path83, 47);
}
}
}
}
var valid79 = _errs388 === errors;
}
else {
var valid79 = true;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "udp"){
const _errs390 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing32;
if((((data110.ask === undefined) && (missing32 = "ask")) || ((data110.host === undefined) && (missing32 = "host"))) || ((data110.port === undefined) && (missing32 = "port"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing32));
}
else {
const _errs392 = errors;
for(const key33 in data110){
if(!((((key33 === "ask") || (key33 === "host")) || (key33 === "port")) || (key33 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs392 === errors){
if(data110.ask !== undefined){
let data152 = data110.ask;
const _errs393 = errors;
if(!isString(data152)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("udp" !== data152){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid81 = _errs393 === errors;
}
else {
var valid81 = true;
}
if(valid81){
if(data110.host !== undefined){
let data153 = data110.host;
const _errs395 = errors;
if(true){
if(isString(data153)){
if(isLonger(data153, 255)){
return refuse(validate20, instancePath+path64 + i20+path2, 44);
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path2, 1);
}
}
var valid81 = _errs395 === errors;
}
else {
var valid81 = true;
}
if(valid81){
if(data110.port !== undefined){
let data154 = data110.port;
const _errs397 = errors;
if(!(isInteger(data154))){
return refuse(validate20, instancePath+path64 + i20+path66, 3);
}
if(errors === _errs397){
if(isNumber(data154)){
if(data154 > 65535 || isNaN(data154)){
return refuse(validate20, instancePath+path64 + i20+path66, 45);
}
else {
if(data154 < 1 || isNaN(data154)){
return refuse(validate20, instancePath+path64 + i20+path66, 5);
}
}
}
}
var valid81 = _errs397 === errors;
}
else {
var valid81 = true;
}
if(valid81){
let data155 = data110.timeoutMs;
const _errs399 = errors;
if(!(isInteger(data155))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs399){
if(isNumber(data155)){
if(data155 > 60000 || isNaN(data155)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data155 < 100 || isNaN(data155)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid81 = _errs399 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "processes"){
const _errs401 = errors;
if(true){
if(isTable(data110)){
let missing33;
if((data110.ask === undefined) && (missing33 = "ask")){
return refuse(validate20, instancePath+path64 + i20, lacking(missing33));
}
else {
const _errs403 = errors;
for(const key34 in data110){
if(!(((key34 === "ask") || (key34 === "name")) || (key34 === "arguments"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs403 === errors){
if(data110.ask !== undefined){
let data156 = data110.ask;
const _errs404 = errors;
if(!isString(data156)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("processes" !== data156){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid83 = _errs404 === errors;
}
else {
var valid83 = true;
}
if(valid83){
if(data110.name !== undefined){
let data157 = data110.name;
const _errs406 = errors;
if(true){
if(isString(data157)){
if(isLonger(data157, 256)){
return refuse(validate20, instancePath+path64 + i20+path22, 51);
}
else {
if(data157.length < 1){
return refuse(validate20, instancePath+path64 + i20+path22, 21);
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path22, 1);
}
}
var valid83 = _errs406 === errors;
}
else {
var valid83 = true;
}
if(valid83){
if(data110.arguments !== undefined){
const _errs408 = errors;
if(typeof data110.arguments !== "boolean"){
return refuse(validate20, instancePath+path64 + i20+"/arguments", 28);
}
var valid83 = _errs408 === errors;
}
else {
var valid83 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "sockets"){
const _errs410 = errors;
if(true){
if(isTable(data110)){
let missing34;
if((data110.ask === undefined) && (missing34 = "ask")){
return refuse(validate20, instancePath+path64 + i20, lacking(missing34));
}
else {
const _errs412 = errors;
for(const key35 in data110){
if(!((key35 === "ask") || (key35 === "port"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs412 === errors){
if(data110.ask !== undefined){
let data159 = data110.ask;
const _errs413 = errors;
if(!isString(data159)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("sockets" !== data159){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid85 = _errs413 === errors;
}
else {
var valid85 = true;
}
if(valid85){
if(data110.port !== undefined){
let data160 = data110.port;
const _errs415 = errors;
if(!(isInteger(data160))){
return refuse(validate20, instancePath+path64 + i20+path66, 3);
}
if(errors === _errs415){
if(isNumber(data160)){
if(data160 > 65535 || isNaN(data160)){
return refuse(validate20, instancePath+path64 + i20+path66, 45);
}
else {
if(data160 < 1 || isNaN(data160)){
return refuse(validate20, instancePath+path64 + i20+path66, 5);
}
}
}
}
var valid85 = _errs415 === errors;
}
else {
var valid85 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "journal"){
const _errs417 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing35;
if((((data110.ask === undefined) && (missing35 = "ask")) || ((data110.unit === undefined) && (missing35 = "unit"))) || ((data110.lines === undefined) && (missing35 = "lines"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing35));
}
else {
const _errs419 = errors;
for(const key36 in data110){
if(!(((((key36 === "ask") || (key36 === "unit")) || (key36 === "lines")) || (key36 === "withinMs")) || (key36 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs419 === errors){
if(data110.ask !== undefined){
let data161 = data110.ask;
const _errs420 = errors;
if(!isString(data161)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("journal" !== data161){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid87 = _errs420 === errors;
}
else {
var valid87 = true;
}
if(valid87){
if(data110.unit !== undefined){
let data162 = data110.unit;
const _errs422 = errors;
if(true){
if(isString(data162)){
if(isLonger(data162, 256)){
return refuse(validate20, instancePath+path64 + i20+path84, 51);
}
else {
if(data162.length < 1){
return refuse(validate20, instancePath+path64 + i20+path84, 21);
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path84, 1);
}
}
var valid87 = _errs422 === errors;
}
else {
var valid87 = true;
}
if(valid87){
if(data110.lines !== undefined){
let data163 = data110.lines;
const _errs424 = errors;
if(!(isInteger(data163))){
return refuse(validate20, instancePath+path64 + i20+path85, 3);
}
if(errors === _errs424){
if(isNumber(data163)){
if(data163 > 1000 || isNaN(data163)){
return refuse(validate20, instancePath+path64 + i20+path85, 55);
}
else {
if(data163 < 1 || isNaN(data163)){
return refuse(validate20, instancePath+path64 + i20+path85, 5);
}
}
}
}
var valid87 = _errs424 === errors;
}
else {
var valid87 = true;
}
if(valid87){
if(data110.withinMs !== undefined){
let data164 = data110.withinMs;
const _errs426 = errors;
if(!(isInteger(data164))){
return refuse(validate20, instancePath+path64 + i20+path86, 3);
}
if(errors === _errs426){
if(isNumber(data164)){
if(data164 > 9007199254740991 || isNaN(data164)){
return refuse(validate20, instancePath+path64 + i20+path86, 4);
}
else {
if(data164 < 1000 || isNaN(data164)){
return refuse(validate20, instancePath+path64 + i20+path86, 16);
}
}
}
}
var valid87 = _errs426 === errors;
}
else {
var valid87 = true;
}
if(valid87){
let data165 = data110.timeoutMs;
const _errs428 = errors;
if(!(isInteger(data165))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs428){
if(isNumber(data165)){
if(data165 > 60000 || isNaN(data165)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data165 < 100 || isNaN(data165)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid87 = _errs428 === errors;
}
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else if(tag1 === "health"){
const _errs430 = errors;
if(true){
if(isTable(data110)){
if(data110.timeoutMs === undefined){
data110.timeoutMs = 5000;
}
let missing36;
if(((data110.ask === undefined) && (missing36 = "ask")) || ((data110.withinMs === undefined) && (missing36 = "withinMs"))){
return refuse(validate20, instancePath+path64 + i20, lacking(missing36));
}
else {
const _errs432 = errors;
for(const key37 in data110){
if(!((((key37 === "ask") || (key37 === "units")) || (key37 === "withinMs")) || (key37 === "timeoutMs"))){
return refuse(validate20, instancePath+path64 + i20, 0);
break;
}
}
if(_errs432 === errors){
if(data110.ask !== undefined){
let data166 = data110.ask;
const _errs433 = errors;
if(!isString(data166)){
return refuse(validate20, instancePath+path64 + i20+path65, 1);
}
if("health" !== data166){
return refuse(validate20, instancePath+path64 + i20+path65, 2);
}
var valid89 = _errs433 === errors;
}
else {
var valid89 = true;
}
if(valid89){
if(data110.units !== undefined){
let data167 = data110.units;
const _errs435 = errors;
if(true){
if(isArray(data167)){
if(data167.length > 256){
return refuse(validate20, instancePath+path64 + i20+path87, 52);
}
else {
var valid90 = true;
const len24 = data167.length;
for(let i24=0; i24<len24; i24++){
let data168 = data167[i24];
const _errs437 = errors;
if(true){
if(isString(data168)){
if(isLonger(data168, 256)){
return refuse(validate20, instancePath+path64 + i20+path88 + i24, 51);
}
else {
if(data168.length < 1){
return refuse(validate20, instancePath+path64 + i20+path88 + i24, 21);
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path88 + i24, 1);
}
}
var valid90 = _errs437 === errors;
if(!valid90){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20+path87, 14);
}
}
var valid89 = _errs435 === errors;
}
else {
var valid89 = true;
}
if(valid89){
if(data110.withinMs !== undefined){
let data169 = data110.withinMs;
const _errs439 = errors;
if(!(isInteger(data169))){
return refuse(validate20, instancePath+path64 + i20+path86, 3);
}
if(errors === _errs439){
if(isNumber(data169)){
if(data169 > 9007199254740991 || isNaN(data169)){
return refuse(validate20, instancePath+path64 + i20+path86, 4);
}
else {
if(data169 < 1 || isNaN(data169)){
return refuse(validate20, instancePath+path64 + i20+path86, 5);
}
}
}
}
var valid89 = _errs439 === errors;
}
else {
var valid89 = true;
}
if(valid89){
let data170 = data110.timeoutMs;
const _errs441 = errors;
if(!(isInteger(data170))){
return refuse(validate20, instancePath+path64 + i20+path67, 3);
}
if(errors === _errs441){
if(isNumber(data170)){
if(data170 > 60000 || isNaN(data170)){
return refuse(validate20, instancePath+path64 + i20+path67, 46);
}
else {
if(data170 < 100 || isNaN(data170)){
return refuse(validate20, instancePath+path64 + i20+path67, 47);
}
}
}
}
var valid89 = _errs441 === errors;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
if(props1 !== true){
props1 = true;
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 56);
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 57);
}
}
else {
return refuse(validate20, instancePath+path64 + i20, 18);
}
}
var valid53 = _errs273 === errors;
if(!valid53){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path63, 14);
}
}
var valid52 = _errs271 === errors;
}
else {
var valid52 = true;
}
if(valid52){
if(data.sealed !== undefined){
let data171 = data.sealed;
const _errs443 = errors;
if(true){
if(isArray(data171)){
if(data171.length > 200){
return refuse(validate20, instancePath+path20, 23);
}
else {
var valid91 = true;
const len25 = data171.length;
for(let i25=0; i25<len25; i25++){
let data172 = data171[i25];
const _errs445 = errors;
if(true){
if(isTable(data172)){
let missing37;
if((((data172.name === undefined) && (missing37 = "name")) || ((data172.version === undefined) && (missing37 = "version"))) || ((data172.box === undefined) && (missing37 = "box"))){
return refuse(validate20, instancePath+path21 + i25, lacking(missing37));
}
else {
const _errs447 = errors;
for(const key38 in data172){
if(!(((key38 === "name") || (key38 === "version")) || (key38 === "box"))){
return refuse(validate20, instancePath+path21 + i25, 0);
break;
}
}
if(_errs447 === errors){
if(data172.name !== undefined){
let data173 = data172.name;
const _errs448 = errors;
if(true){
if(isString(data173)){
if(!pattern13.test(data173)){
return refuse(validate20, instancePath+path21 + i25+path22, 24);
}
else {
if(isLonger(data173, 200)){
return refuse(validate20, instancePath+path21 + i25+path22, 25);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i25+path22, 1);
}
}
var valid92 = _errs448 === errors;
}
else {
var valid92 = true;
}
if(valid92){
if(data172.version !== undefined){
let data174 = data172.version;
const _errs450 = errors;
if(!(isInteger(data174))){
return refuse(validate20, instancePath+path21 + i25+path23, 3);
}
if(errors === _errs450){
if(isNumber(data174)){
if(data174 > 9007199254740991 || isNaN(data174)){
return refuse(validate20, instancePath+path21 + i25+path23, 4);
}
else {
if(data174 < 1 || isNaN(data174)){
return refuse(validate20, instancePath+path21 + i25+path23, 5);
}
}
}
}
var valid92 = _errs450 === errors;
}
else {
var valid92 = true;
}
if(valid92){
if(data172.box !== undefined){
let data175 = data172.box;
const _errs452 = errors;
if(true){
if(errors === _errs452){
if(isString(data175)){
if(!pattern14.test(data175)){
return refuse(validate20, instancePath+path21 + i25+path24, 26);
}
else {
if(isLonger(data175, 65536)){
return refuse(validate20, instancePath+path21 + i25+path24, 27);
}
}
}
else {
return refuse(validate20, instancePath+path21 + i25+path24, 1);
}
}
}
var valid92 = _errs452 === errors;
}
else {
var valid92 = true;
}
}
}
}
}
}
else {
return refuse(validate20, instancePath+path21 + i25, 18);
}
}
var valid91 = _errs445 === errors;
if(!valid91){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path20, 14);
}
}
var valid52 = _errs443 === errors;
}
else {
var valid52 = true;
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
const _errs454 = errors;
if(true){
if(isTable(data)){
let missing38;
if((((((data.type === undefined) && (missing38 = "type")) || ((data.command === undefined) && (missing38 = "command"))) || ((data.argv === undefined) && (missing38 = "argv"))) || ((data.tty === undefined) && (missing38 = "tty"))) || ((data.timeoutMs === undefined) && (missing38 = "timeoutMs"))){
return refuse(validate20, instancePath, lacking(missing38));
}
else {
const _errs456 = errors;
for(const key39 in data){
if(!(((((((key39 === "type") || (key39 === "command")) || (key39 === "argv")) || (key39 === "tty")) || (key39 === "timeoutMs")) || (key39 === "interactive")) || (key39 === "window"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs456 === errors){
if(data.type !== undefined){
let data176 = data.type;
const _errs457 = errors;
if(!isString(data176)){
return refuse(validate20, instancePath+path0, 1);
}
if("command" !== data176){
return refuse(validate20, instancePath+path0, 2);
}
var valid94 = _errs457 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.command !== undefined){
let data177 = data.command;
const _errs459 = errors;
if(true){
if(isString(data177)){
if(isLonger(data177, 64)){
return refuse(validate20, instancePath+path89, 20);
}
else {
if(data177.length < 1){
return refuse(validate20, instancePath+path89, 21);
}
}
}
else {
return refuse(validate20, instancePath+path89, 1);
}
}
var valid94 = _errs459 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.argv !== undefined){
let data178 = data.argv;
const _errs461 = errors;
if(true){
if(isArray(data178)){
if(data178.length > 256){
return refuse(validate20, instancePath+path76, 52);
}
else {
if(data178.length < 1){
return refuse(validate20, instancePath+path76, 43);
}
else {
var valid95 = true;
const len26 = data178.length;
for(let i26=0; i26<len26; i26++){
let data179 = data178[i26];
const _errs463 = errors;
if(true){
if(isString(data179)){
if(isLonger(data179, 65536)){
return refuse(validate20, instancePath+path77 + i26, 27);
}
}
else {
return refuse(validate20, instancePath+path77 + i26, 1);
}
}
var valid95 = _errs463 === errors;
if(!valid95){
break;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path76, 14);
}
}
var valid94 = _errs461 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.tty !== undefined){
const _errs465 = errors;
if(typeof data.tty !== "boolean"){
return refuse(validate20, instancePath+path90, 28);
}
var valid94 = _errs465 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.timeoutMs !== undefined){
let data181 = data.timeoutMs;
const _errs467 = errors;
if(!(isInteger(data181))){
return refuse(validate20, instancePath+path67, 3);
}
if(errors === _errs467){
if(isNumber(data181)){
if(data181 > 86400000 || isNaN(data181)){
return refuse(validate20, instancePath+path67, 58);
}
else {
if(data181 < 1000 || isNaN(data181)){
return refuse(validate20, instancePath+path67, 16);
}
}
}
}
var valid94 = _errs467 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.interactive !== undefined){
let data182 = data.interactive;
const _errs469 = errors;
if(true){
if(isTable(data182)){
let missing39;
if(((data182.columns === undefined) && (missing39 = "columns")) || ((data182.rows === undefined) && (missing39 = "rows"))){
return refuse(validate20, instancePath+path91, lacking(missing39));
}
else {
const _errs471 = errors;
for(const key40 in data182){
if(!((key40 === "columns") || (key40 === "rows"))){
return refuse(validate20, instancePath+path91, 0);
break;
}
}
if(_errs471 === errors){
if(data182.columns !== undefined){
let data183 = data182.columns;
const _errs472 = errors;
if(!(isInteger(data183))){
return refuse(validate20, instancePath+path92, 3);
}
if(errors === _errs472){
if(isNumber(data183)){
if(data183 > 1000 || isNaN(data183)){
return refuse(validate20, instancePath+path92, 55);
}
else {
if(data183 < 1 || isNaN(data183)){
return refuse(validate20, instancePath+path92, 5);
}
}
}
}
var valid96 = _errs472 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data182.rows !== undefined){
let data184 = data182.rows;
const _errs474 = errors;
if(!(isInteger(data184))){
return refuse(validate20, instancePath+path93, 3);
}
if(errors === _errs474){
if(isNumber(data184)){
if(data184 > 1000 || isNaN(data184)){
return refuse(validate20, instancePath+path93, 55);
}
else {
if(data184 < 1 || isNaN(data184)){
return refuse(validate20, instancePath+path93, 5);
}
}
}
}
var valid96 = _errs474 === errors;
}
else {
var valid96 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path91, 18);
}
}
var valid94 = _errs469 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data.window !== undefined){
let data185 = data.window;
const _errs476 = errors;
if(!(isInteger(data185))){
return refuse(validate20, instancePath+path94, 3);
}
if(errors === _errs476){
if(isNumber(data185)){
if(data185 > 9007199254740991 || isNaN(data185)){
return refuse(validate20, instancePath+path94, 4);
}
else {
if(data185 < 1 || isNaN(data185)){
return refuse(validate20, instancePath+path94, 5);
}
}
}
}
var valid94 = _errs476 === errors;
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
const _errs478 = errors;
if(true){
if(isTable(data)){
let missing40;
if(((((data.type === undefined) && (missing40 = "type")) || ((data.command === undefined) && (missing40 = "command"))) || ((data.stream === undefined) && (missing40 = "stream"))) || ((data.bytes === undefined) && (missing40 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing40));
}
else {
const _errs480 = errors;
for(const key41 in data){
if(!((((key41 === "type") || (key41 === "command")) || (key41 === "stream")) || (key41 === "bytes"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs480 === errors){
if(data.type !== undefined){
let data186 = data.type;
const _errs481 = errors;
if(!isString(data186)){
return refuse(validate20, instancePath+path0, 1);
}
if("outputRead" !== data186){
return refuse(validate20, instancePath+path0, 2);
}
var valid98 = _errs481 === errors;
}
else {
var valid98 = true;
}
if(valid98){
if(data.command !== undefined){
let data187 = data.command;
const _errs483 = errors;
if(true){
if(isString(data187)){
if(isLonger(data187, 64)){
return refuse(validate20, instancePath+path89, 20);
}
else {
if(data187.length < 1){
return refuse(validate20, instancePath+path89, 21);
}
}
}
else {
return refuse(validate20, instancePath+path89, 1);
}
}
var valid98 = _errs483 === errors;
}
else {
var valid98 = true;
}
if(valid98){
if(data.stream !== undefined){
let data188 = data.stream;
const _errs485 = errors;
if(!isString(data188)){
return refuse(validate20, instancePath+path95, 1);
}
if(!(((data188 === "stdout") || (data188 === "stderr")) || (data188 === "terminal"))){
return refuse(validate20, instancePath+path95, 41);
}
var valid98 = _errs485 === errors;
}
else {
var valid98 = true;
}
if(valid98){
if(data.bytes !== undefined){
let data189 = data.bytes;
const _errs487 = errors;
if(!(isInteger(data189))){
return refuse(validate20, instancePath+path96, 3);
}
if(errors === _errs487){
if(isNumber(data189)){
if(data189 > 9007199254740991 || isNaN(data189)){
return refuse(validate20, instancePath+path96, 4);
}
else {
if(data189 < 0 || isNaN(data189)){
return refuse(validate20, instancePath+path96, 7);
}
}
}
}
var valid98 = _errs487 === errors;
}
else {
var valid98 = true;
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
const _errs489 = errors;
if(true){
if(isTable(data)){
let missing41;
if(((((data.type === undefined) && (missing41 = "type")) || ((data.command === undefined) && (missing41 = "command"))) || ((data.at === undefined) && (missing41 = "at"))) || ((data.bytes === undefined) && (missing41 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing41));
}
else {
const _errs491 = errors;
for(const key42 in data){
if(!(((((key42 === "type") || (key42 === "command")) || (key42 === "at")) || (key42 === "bytes")) || (key42 === "last"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs491 === errors){
if(data.type !== undefined){
let data190 = data.type;
const _errs492 = errors;
if(!isString(data190)){
return refuse(validate20, instancePath+path0, 1);
}
if("type" !== data190){
return refuse(validate20, instancePath+path0, 2);
}
var valid100 = _errs492 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data.command !== undefined){
let data191 = data.command;
const _errs494 = errors;
if(true){
if(isString(data191)){
if(isLonger(data191, 64)){
return refuse(validate20, instancePath+path89, 20);
}
else {
if(data191.length < 1){
return refuse(validate20, instancePath+path89, 21);
}
}
}
else {
return refuse(validate20, instancePath+path89, 1);
}
}
var valid100 = _errs494 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data.at !== undefined){
let data192 = data.at;
const _errs496 = errors;
if(!(isInteger(data192))){
return refuse(validate20, instancePath+path97, 3);
}
if(errors === _errs496){
if(isNumber(data192)){
if(data192 > 9007199254740991 || isNaN(data192)){
return refuse(validate20, instancePath+path97, 4);
}
else {
if(data192 < 0 || isNaN(data192)){
return refuse(validate20, instancePath+path97, 7);
}
}
}
}
var valid100 = _errs496 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data.bytes !== undefined){
let data193 = data.bytes;
const _errs498 = errors;
if(true){
if(errors === _errs498){
if(isString(data193)){
if(!pattern14.test(data193)){
return refuse(validate20, instancePath+path96, 26);
}
else {
if(isLonger(data193, 21848)){
return refuse(validate20, instancePath+path96, 59);
}
}
}
else {
return refuse(validate20, instancePath+path96, 1);
}
}
}
var valid100 = _errs498 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data.last !== undefined){
let data194 = data.last;
const _errs500 = errors;
if(typeof data194 !== "boolean"){
return refuse(validate20, instancePath+path98, 28);
}
if(true !== data194){
return refuse(validate20, instancePath+path98, 2);
}
var valid100 = _errs500 === errors;
}
else {
var valid100 = true;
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
const _errs502 = errors;
if(true){
if(isTable(data)){
let missing42;
if((((data.type === undefined) && (missing42 = "type")) || ((data.command === undefined) && (missing42 = "command"))) || ((data.size === undefined) && (missing42 = "size"))){
return refuse(validate20, instancePath, lacking(missing42));
}
else {
const _errs504 = errors;
for(const key43 in data){
if(!(((key43 === "type") || (key43 === "command")) || (key43 === "size"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs504 === errors){
if(data.type !== undefined){
let data195 = data.type;
const _errs505 = errors;
if(!isString(data195)){
return refuse(validate20, instancePath+path0, 1);
}
if("resize" !== data195){
return refuse(validate20, instancePath+path0, 2);
}
var valid102 = _errs505 === errors;
}
else {
var valid102 = true;
}
if(valid102){
if(data.command !== undefined){
let data196 = data.command;
const _errs507 = errors;
if(true){
if(isString(data196)){
if(isLonger(data196, 64)){
return refuse(validate20, instancePath+path89, 20);
}
else {
if(data196.length < 1){
return refuse(validate20, instancePath+path89, 21);
}
}
}
else {
return refuse(validate20, instancePath+path89, 1);
}
}
var valid102 = _errs507 === errors;
}
else {
var valid102 = true;
}
if(valid102){
if(data.size !== undefined){
let data197 = data.size;
const _errs509 = errors;
if(true){
if(isTable(data197)){
let missing43;
if(((data197.columns === undefined) && (missing43 = "columns")) || ((data197.rows === undefined) && (missing43 = "rows"))){
return refuse(validate20, instancePath+path99, lacking(missing43));
}
else {
const _errs511 = errors;
for(const key44 in data197){
if(!((key44 === "columns") || (key44 === "rows"))){
return refuse(validate20, instancePath+path99, 0);
break;
}
}
if(_errs511 === errors){
if(data197.columns !== undefined){
let data198 = data197.columns;
const _errs512 = errors;
if(!(isInteger(data198))){
return refuse(validate20, instancePath+path100, 3);
}
if(errors === _errs512){
if(isNumber(data198)){
if(data198 > 1000 || isNaN(data198)){
return refuse(validate20, instancePath+path100, 55);
}
else {
if(data198 < 1 || isNaN(data198)){
return refuse(validate20, instancePath+path100, 5);
}
}
}
}
var valid103 = _errs512 === errors;
}
else {
var valid103 = true;
}
if(valid103){
if(data197.rows !== undefined){
let data199 = data197.rows;
const _errs514 = errors;
if(!(isInteger(data199))){
return refuse(validate20, instancePath+path101, 3);
}
if(errors === _errs514){
if(isNumber(data199)){
if(data199 > 1000 || isNaN(data199)){
return refuse(validate20, instancePath+path101, 55);
}
else {
if(data199 < 1 || isNaN(data199)){
return refuse(validate20, instancePath+path101, 5);
}
}
}
}
var valid103 = _errs514 === errors;
}
else {
var valid103 = true;
}
}
}
}
}
else {
return refuse(validate20, instancePath+path99, 18);
}
}
var valid102 = _errs509 === errors;
}
else {
var valid102 = true;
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
const _errs516 = errors;
if(true){
if(isTable(data)){
let missing44;
if(((data.type === undefined) && (missing44 = "type")) || ((data.command === undefined) && (missing44 = "command"))){
return refuse(validate20, instancePath, lacking(missing44));
}
else {
const _errs518 = errors;
for(const key45 in data){
if(!((key45 === "type") || (key45 === "command"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs518 === errors){
if(data.type !== undefined){
let data200 = data.type;
const _errs519 = errors;
if(!isString(data200)){
return refuse(validate20, instancePath+path0, 1);
}
if("hangUp" !== data200){
return refuse(validate20, instancePath+path0, 2);
}
var valid105 = _errs519 === errors;
}
else {
var valid105 = true;
}
if(valid105){
if(data.command !== undefined){
let data201 = data.command;
const _errs521 = errors;
if(true){
if(isString(data201)){
if(isLonger(data201, 64)){
return refuse(validate20, instancePath+path89, 20);
}
else {
if(data201.length < 1){
return refuse(validate20, instancePath+path89, 21);
}
}
}
else {
return refuse(validate20, instancePath+path89, 1);
}
}
var valid105 = _errs521 === errors;
}
else {
var valid105 = true;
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
const _errs523 = errors;
if(true){
if(isTable(data)){
let missing45;
if((((((data.type === undefined) && (missing45 = "type")) || ((data.id === undefined) && (missing45 = "id"))) || ((data.worker === undefined) && (missing45 = "worker"))) || ((data.body === undefined) && (missing45 = "body"))) || ((data.start === undefined) && (missing45 = "start"))){
return refuse(validate20, instancePath, lacking(missing45));
}
else {
const _errs525 = errors;
for(const key46 in data){
if(!(((((key46 === "type") || (key46 === "id")) || (key46 === "worker")) || (key46 === "body")) || (key46 === "start"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs525 === errors){
if(data.type !== undefined){
let data202 = data.type;
const _errs526 = errors;
if(!isString(data202)){
return refuse(validate20, instancePath+path0, 1);
}
if("exchange" !== data202){
return refuse(validate20, instancePath+path0, 2);
}
var valid107 = _errs526 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.id !== undefined){
let data203 = data.id;
const _errs528 = errors;
if(true){
if(isString(data203)){
if(isLonger(data203, 64)){
return refuse(validate20, instancePath+path17, 20);
}
else {
if(data203.length < 1){
return refuse(validate20, instancePath+path17, 21);
}
}
}
else {
return refuse(validate20, instancePath+path17, 1);
}
}
var valid107 = _errs528 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.worker !== undefined){
let data204 = data.worker;
const _errs530 = errors;
if(true){
if(isString(data204)){
if(!pattern34.test(data204)){
return refuse(validate20, instancePath+path102, 60);
}
}
else {
return refuse(validate20, instancePath+path102, 1);
}
}
var valid107 = _errs530 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.body !== undefined){
const _errs532 = errors;
if(typeof data.body !== "string"){
return refuse(validate20, instancePath+"/body", 1);
}
var valid107 = _errs532 === errors;
}
else {
var valid107 = true;
}
if(valid107){
if(data.start !== undefined){
const _errs534 = errors;
if(typeof data.start !== "boolean"){
return refuse(validate20, instancePath+path103, 28);
}
var valid107 = _errs534 === errors;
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
const _errs536 = errors;
if(true){
if(isTable(data)){
let missing46;
if((data.type === undefined) && (missing46 = "type")){
return refuse(validate20, instancePath, lacking(missing46));
}
else {
const _errs538 = errors;
for(const key47 in data){
if(!(key47 === "type")){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs538 === errors){
if(data.type !== undefined){
let data207 = data.type;
if(!isString(data207)){
return refuse(validate20, instancePath+path0, 1);
}
if("gather" !== data207){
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
const _errs541 = errors;
if(true){
if(isTable(data)){
let missing47;
if(((((data.type === undefined) && (missing47 = "type")) || ((data.of === undefined) && (missing47 = "of"))) || ((data.stream === undefined) && (missing47 = "stream"))) || ((data.bytes === undefined) && (missing47 = "bytes"))){
return refuse(validate20, instancePath, lacking(missing47));
}
else {
const _errs543 = errors;
for(const key48 in data){
if(!((((key48 === "type") || (key48 === "of")) || (key48 === "stream")) || (key48 === "bytes"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs543 === errors){
if(data.type !== undefined){
let data208 = data.type;
const _errs544 = errors;
if(!isString(data208)){
return refuse(validate20, instancePath+path0, 1);
}
if("outputHeld" !== data208){
return refuse(validate20, instancePath+path0, 2);
}
var valid111 = _errs544 === errors;
}
else {
var valid111 = true;
}
if(valid111){
if(data.of !== undefined){
let data209 = data.of;
const _errs546 = errors;
if(true){
if(isString(data209)){
if(isLonger(data209, 400)){
return refuse(validate20, instancePath+path104, 61);
}
else {
if(data209.length < 1){
return refuse(validate20, instancePath+path104, 21);
}
}
}
else {
return refuse(validate20, instancePath+path104, 1);
}
}
var valid111 = _errs546 === errors;
}
else {
var valid111 = true;
}
if(valid111){
if(data.stream !== undefined){
let data210 = data.stream;
const _errs548 = errors;
if(!isString(data210)){
return refuse(validate20, instancePath+path95, 1);
}
if(!(((data210 === "stdout") || (data210 === "stderr")) || (data210 === "terminal"))){
return refuse(validate20, instancePath+path95, 41);
}
var valid111 = _errs548 === errors;
}
else {
var valid111 = true;
}
if(valid111){
if(data.bytes !== undefined){
let data211 = data.bytes;
const _errs550 = errors;
if(!(isInteger(data211))){
return refuse(validate20, instancePath+path96, 3);
}
if(errors === _errs550){
if(isNumber(data211)){
if(data211 > 9007199254740991 || isNaN(data211)){
return refuse(validate20, instancePath+path96, 4);
}
else {
if(data211 < 0 || isNaN(data211)){
return refuse(validate20, instancePath+path96, 7);
}
}
}
}
var valid111 = _errs550 === errors;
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
else if(tag0 === "certificate"){
const _errs552 = errors;
if(true){
if(isTable(data)){
let missing48;
if(((data.type === undefined) && (missing48 = "type")) || ((data.certificate === undefined) && (missing48 = "certificate"))){
return refuse(validate20, instancePath, lacking(missing48));
}
else {
const _errs554 = errors;
for(const key49 in data){
if(!((key49 === "type") || (key49 === "certificate"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs554 === errors){
if(data.type !== undefined){
let data212 = data.type;
const _errs555 = errors;
if(!isString(data212)){
return refuse(validate20, instancePath+path0, 1);
}
if("certificate" !== data212){
return refuse(validate20, instancePath+path0, 2);
}
var valid113 = _errs555 === errors;
}
else {
var valid113 = true;
}
if(valid113){
if(data.certificate !== undefined){
let data213 = data.certificate;
const _errs557 = errors;
if(true){
if(isString(data213)){
if(isLonger(data213, 8192)){
return refuse(validate20, instancePath+path105, 62);
}
}
else {
return refuse(validate20, instancePath+path105, 1);
}
}
var valid113 = _errs557 === errors;
}
else {
var valid113 = true;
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
const _errs559 = errors;
if(true){
if(isTable(data)){
let missing49;
if(((((data.type === undefined) && (missing49 = "type")) || ((data.admitted === undefined) && (missing49 = "admitted"))) || ((data.signature === undefined) && (missing49 = "signature"))) || ((data.certificate === undefined) && (missing49 = "certificate"))){
return refuse(validate20, instancePath, lacking(missing49));
}
else {
const _errs561 = errors;
for(const key50 in data){
if(!((((key50 === "type") || (key50 === "admitted")) || (key50 === "signature")) || (key50 === "certificate"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs561 === errors){
if(data.type !== undefined){
let data214 = data.type;
const _errs562 = errors;
if(!isString(data214)){
return refuse(validate20, instancePath+path0, 1);
}
if("packs" !== data214){
return refuse(validate20, instancePath+path0, 2);
}
var valid115 = _errs562 === errors;
}
else {
var valid115 = true;
}
if(valid115){
if(data.admitted !== undefined){
let data215 = data.admitted;
const _errs564 = errors;
if(true){
if(isString(data215)){
if(isLonger(data215, 32768)){
return refuse(validate20, instancePath+path106, 19);
}
}
else {
return refuse(validate20, instancePath+path106, 1);
}
}
var valid115 = _errs564 === errors;
}
else {
var valid115 = true;
}
if(valid115){
if(data.signature !== undefined){
let data216 = data.signature;
const _errs566 = errors;
if(true){
if(isString(data216)){
if(isLonger(data216, 256)){
return refuse(validate20, instancePath+path107, 51);
}
}
else {
return refuse(validate20, instancePath+path107, 1);
}
}
var valid115 = _errs566 === errors;
}
else {
var valid115 = true;
}
if(valid115){
if(data.certificate !== undefined){
let data217 = data.certificate;
const _errs568 = errors;
if(true){
if(isString(data217)){
if(isLonger(data217, 8192)){
return refuse(validate20, instancePath+path105, 62);
}
}
else {
return refuse(validate20, instancePath+path105, 1);
}
}
var valid115 = _errs568 === errors;
}
else {
var valid115 = true;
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
const _errs570 = errors;
if(true){
if(isTable(data)){
let missing50;
if((((data.type === undefined) && (missing50 = "type")) || ((data.addresses === undefined) && (missing50 = "addresses"))) || ((data.standbys === undefined) && (missing50 = "standbys"))){
return refuse(validate20, instancePath, lacking(missing50));
}
else {
const _errs572 = errors;
for(const key51 in data){
if(!(((key51 === "type") || (key51 === "addresses")) || (key51 === "standbys"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs572 === errors){
if(data.type !== undefined){
let data218 = data.type;
const _errs573 = errors;
if(!isString(data218)){
return refuse(validate20, instancePath+path0, 1);
}
if("addresses" !== data218){
return refuse(validate20, instancePath+path0, 2);
}
var valid117 = _errs573 === errors;
}
else {
var valid117 = true;
}
if(valid117){
if(data.addresses !== undefined){
let data219 = data.addresses;
const _errs575 = errors;
if(true){
if(isArray(data219)){
if(data219.length > 8){
return refuse(validate20, instancePath+path9, 11);
}
else {
var valid118 = true;
const len27 = data219.length;
for(let i27=0; i27<len27; i27++){
let data220 = data219[i27];
const _errs577 = errors;
if(true){
if(isString(data220)){
if(!pattern9.test(data220)){
return refuse(validate20, instancePath+path10 + i27, 12);
}
else {
if(isLonger(data220, 300)){
return refuse(validate20, instancePath+path10 + i27, 13);
}
}
}
else {
return refuse(validate20, instancePath+path10 + i27, 1);
}
}
var valid118 = _errs577 === errors;
if(!valid118){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path9, 14);
}
}
var valid117 = _errs575 === errors;
}
else {
var valid117 = true;
}
if(valid117){
if(data.standbys !== undefined){
let data221 = data.standbys;
const _errs579 = errors;
if(true){
if(isArray(data221)){
if(data221.length > 8){
return refuse(validate20, instancePath+path11, 11);
}
else {
var valid119 = true;
const len28 = data221.length;
for(let i28=0; i28<len28; i28++){
let data222 = data221[i28];
const _errs581 = errors;
if(true){
if(isString(data222)){
if(!pattern9.test(data222)){
return refuse(validate20, instancePath+path12 + i28, 12);
}
else {
if(isLonger(data222, 300)){
return refuse(validate20, instancePath+path12 + i28, 13);
}
}
}
else {
return refuse(validate20, instancePath+path12 + i28, 1);
}
}
var valid119 = _errs581 === errors;
if(!valid119){
break;
}
}
}
}
else {
return refuse(validate20, instancePath+path11, 14);
}
}
var valid117 = _errs579 === errors;
}
else {
var valid117 = true;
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
const _errs583 = errors;
if(true){
if(isTable(data)){
let missing51;
if((data.type === undefined) && (missing51 = "type")){
return refuse(validate20, instancePath, lacking(missing51));
}
else {
const _errs585 = errors;
for(const key52 in data){
if(!(key52 === "type")){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs585 === errors){
if(data.type !== undefined){
let data223 = data.type;
if(!isString(data223)){
return refuse(validate20, instancePath+path0, 1);
}
if("restart" !== data223){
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
const _errs588 = errors;
if(true){
if(isTable(data)){
let missing52;
if(((data.type === undefined) && (missing52 = "type")) || ((data.spreadMs === undefined) && (missing52 = "spreadMs"))){
return refuse(validate20, instancePath, lacking(missing52));
}
else {
const _errs590 = errors;
for(const key53 in data){
if(!((key53 === "type") || (key53 === "spreadMs"))){
return refuse(validate20, instancePath, 0);
break;
}
}
if(_errs590 === errors){
if(data.type !== undefined){
let data224 = data.type;
const _errs591 = errors;
if(!isString(data224)){
return refuse(validate20, instancePath+path0, 1);
}
if("goAway" !== data224){
return refuse(validate20, instancePath+path0, 2);
}
var valid123 = _errs591 === errors;
}
else {
var valid123 = true;
}
if(valid123){
if(data.spreadMs !== undefined){
let data225 = data.spreadMs;
const _errs593 = errors;
if(!(isInteger(data225))){
return refuse(validate20, instancePath+path14, 3);
}
if(errors === _errs593){
if(isNumber(data225)){
if(data225 > 600000 || isNaN(data225)){
return refuse(validate20, instancePath+path14, 15);
}
else {
if(data225 < 0 || isNaN(data225)){
return refuse(validate20, instancePath+path14, 7);
}
}
}
}
var valid123 = _errs593 === errors;
}
else {
var valid123 = true;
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
return refuse(validate20, instancePath, 63);
}
}
else {
return refuse(validate20, instancePath, 64);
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
const schema32 = {"properties":{"resources":{"items":{"properties":{"kind":0,"key":0,"params":0,"remove":0,"parallel":0,"onlyIf":0,"guardWrites":0,"pack":0,"paths":0,"source":0}}}}};
const pattern39 = new RegExp("^[0-9a-z-]{4,40}$", "u");
const pattern40 = new RegExp("^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}$", "u");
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
vErrors = noted(vErrors, instancePath, 65);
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
return refuse(validate21, instancePath+path108, 1);
}
if("rolecall/catalog/1" !== data0){
return refuse(validate21, instancePath+path108, 2);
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
return refuse(validate21, instancePath+path109, 11);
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
return refuse(validate21, instancePath+path110 + i0, 22);
}
}
else {
return refuse(validate21, instancePath+path110 + i0, 1);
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
return refuse(validate21, instancePath+path109, 14);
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
if(!pattern39.test(data4)){
vErrors = noted(vErrors, instancePath+path111, 66);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path111, 1);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid2 = valid2 || _valid0;
const _errs14 = errors;
if(data4 !== null){
vErrors = noted(vErrors, instancePath+path111, 9);
errors++;
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
vErrors = noted(vErrors, instancePath+path111, 10);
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
return refuse(validate21, instancePath+path112, 67);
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
return refuse(validate21, instancePath+path113 + i1, lacking(missing1));
}
else {
const _errs20 = errors;
for(const key1 in data6){
if(!(func1.call(schema32.properties.resources.items.properties, key1))){
return refuse(validate21, instancePath+path113 + i1, 0);
break;
}
}
if(_errs20 === errors){
if(data6.kind !== undefined){
let data7 = data6.kind;
const _errs21 = errors;
if(true){
if(isString(data7)){
if(!pattern40.test(data7)){
return refuse(validate21, instancePath+path113 + i1+path114, 68);
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path114, 1);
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
return refuse(validate21, instancePath+path113 + i1+path115, 34);
}
else {
if(data8.length < 1){
return refuse(validate21, instancePath+path113 + i1+path115, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path115, 1);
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
vErrors = noted(vErrors, instancePath+path113 + i1+path116, 34);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path113 + i1+path116, 1);
errors++;
}
}
var valid5 = _errs27 === errors;
if(!valid5){
vErrors = noted(vErrors, instancePath+path113 + i1+path116, 65);
errors++;
validate21.errors = vErrors;
return false;
break;
}
}
if(valid5){
for(const key3 in data9){
const _errs30 = errors;
if(!(validate22(data9[key3], {instancePath:instancePath+path113 + i1+"/params/" + key3.replace(/[~/]/g, escaped)}))){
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
return refuse(validate21, instancePath+path113 + i1+path116, 18);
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
return refuse(validate21, instancePath+path113 + i1+path117, 1);
}
if(!(((data11 === "always") || (data11 === "keep")) || (data11 === "made"))){
return refuse(validate21, instancePath+path113 + i1+path117, 41);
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
return refuse(validate21, instancePath+path113 + i1+path118, 1);
}
if(!((data12 === "first") || (data12 === "next"))){
return refuse(validate21, instancePath+path113 + i1+path118, 41);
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
return refuse(validate21, instancePath+path113 + i1+path119, 42);
}
else {
if(data13.length < 1){
return refuse(validate21, instancePath+path113 + i1+path119, 43);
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
return refuse(validate21, instancePath+path113 + i1+path120 + i2, 27);
}
else {
if(data14.length < 1){
return refuse(validate21, instancePath+path113 + i1+path120 + i2, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path120 + i2, 1);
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
return refuse(validate21, instancePath+path113 + i1+path119, 14);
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
return refuse(validate21, instancePath+path113 + i1+path121, 28);
}
if(true !== data15){
return refuse(validate21, instancePath+path113 + i1+path121, 2);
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
return refuse(validate21, instancePath+path113 + i1+path122, 8);
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path122, 1);
}
}
var valid4 = _errs41 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.paths !== undefined){
let data17 = data6.paths;
const _errs43 = errors;
if(true){
if(isTable(data17)){
const _errs45 = errors;
for(const key4 in data17){
if(!((((((key4 === "files") || (key4 === "trees")) || (key4 === "edits")) || (key4 === "data")) || (key4 === "needs")) || (key4 === "clears"))){
return refuse(validate21, instancePath+path113 + i1+path123, 0);
break;
}
}
if(_errs45 === errors){
if(data17.files !== undefined){
let data18 = data17.files;
const _errs46 = errors;
if(true){
if(isArray(data18)){
if(data18.length > 100){
return refuse(validate21, instancePath+path113 + i1+path124, 37);
}
else {
var valid9 = true;
const len3 = data18.length;
for(let i3=0; i3<len3; i3++){
let data19 = data18[i3];
const _errs48 = errors;
if(true){
if(isString(data19)){
if(isLonger(data19, 4096)){
return refuse(validate21, instancePath+path113 + i1+path125 + i3, 34);
}
else {
if(data19.length < 1){
return refuse(validate21, instancePath+path113 + i1+path125 + i3, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path125 + i3, 1);
}
}
var valid9 = _errs48 === errors;
if(!valid9){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path124, 14);
}
}
var valid8 = _errs46 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.trees !== undefined){
let data20 = data17.trees;
const _errs50 = errors;
if(true){
if(isArray(data20)){
if(data20.length > 100){
return refuse(validate21, instancePath+path113 + i1+path126, 37);
}
else {
var valid10 = true;
const len4 = data20.length;
for(let i4=0; i4<len4; i4++){
let data21 = data20[i4];
const _errs52 = errors;
if(true){
if(isString(data21)){
if(isLonger(data21, 4096)){
return refuse(validate21, instancePath+path113 + i1+path127 + i4, 34);
}
else {
if(data21.length < 1){
return refuse(validate21, instancePath+path113 + i1+path127 + i4, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path127 + i4, 1);
}
}
var valid10 = _errs52 === errors;
if(!valid10){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path126, 14);
}
}
var valid8 = _errs50 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.edits !== undefined){
let data22 = data17.edits;
const _errs54 = errors;
if(true){
if(isArray(data22)){
if(data22.length > 100){
return refuse(validate21, instancePath+path113 + i1+path128, 37);
}
else {
var valid11 = true;
const len5 = data22.length;
for(let i5=0; i5<len5; i5++){
let data23 = data22[i5];
const _errs56 = errors;
if(true){
if(isString(data23)){
if(isLonger(data23, 4096)){
return refuse(validate21, instancePath+path113 + i1+path129 + i5, 34);
}
else {
if(data23.length < 1){
return refuse(validate21, instancePath+path113 + i1+path129 + i5, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path129 + i5, 1);
}
}
var valid11 = _errs56 === errors;
if(!valid11){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path128, 14);
}
}
var valid8 = _errs54 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.data !== undefined){
let data24 = data17.data;
const _errs58 = errors;
if(true){
if(isArray(data24)){
if(data24.length > 100){
return refuse(validate21, instancePath+path113 + i1+path130, 37);
}
else {
var valid12 = true;
const len6 = data24.length;
for(let i6=0; i6<len6; i6++){
let data25 = data24[i6];
const _errs60 = errors;
if(true){
if(isString(data25)){
if(isLonger(data25, 4096)){
return refuse(validate21, instancePath+path113 + i1+path131 + i6, 34);
}
else {
if(data25.length < 1){
return refuse(validate21, instancePath+path113 + i1+path131 + i6, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path131 + i6, 1);
}
}
var valid12 = _errs60 === errors;
if(!valid12){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path130, 14);
}
}
var valid8 = _errs58 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.needs !== undefined){
let data26 = data17.needs;
const _errs62 = errors;
if(true){
if(isArray(data26)){
if(data26.length > 100){
return refuse(validate21, instancePath+path113 + i1+path132, 37);
}
else {
var valid13 = true;
const len7 = data26.length;
for(let i7=0; i7<len7; i7++){
let data27 = data26[i7];
const _errs64 = errors;
if(true){
if(isString(data27)){
if(isLonger(data27, 4096)){
return refuse(validate21, instancePath+path113 + i1+path133 + i7, 34);
}
else {
if(data27.length < 1){
return refuse(validate21, instancePath+path113 + i1+path133 + i7, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path133 + i7, 1);
}
}
var valid13 = _errs64 === errors;
if(!valid13){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path132, 14);
}
}
var valid8 = _errs62 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data17.clears !== undefined){
let data28 = data17.clears;
const _errs66 = errors;
if(true){
if(isArray(data28)){
if(data28.length > 100){
return refuse(validate21, instancePath+path113 + i1+path134, 37);
}
else {
var valid14 = true;
const len8 = data28.length;
for(let i8=0; i8<len8; i8++){
let data29 = data28[i8];
const _errs68 = errors;
if(true){
if(isString(data29)){
if(isLonger(data29, 4096)){
return refuse(validate21, instancePath+path113 + i1+path135 + i8, 34);
}
else {
if(data29.length < 1){
return refuse(validate21, instancePath+path113 + i1+path135 + i8, 21);
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path135 + i8, 1);
}
}
var valid14 = _errs68 === errors;
if(!valid14){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path134, 14);
}
}
var valid8 = _errs66 === errors;
}
else {
var valid8 = true;
}
}
}
}
}
}
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path123, 18);
}
}
var valid4 = _errs43 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data6.source !== undefined){
let data30 = data6.source;
const _errs70 = errors;
if(true){
if(isTable(data30)){
let missing2;
if((((data30.file === undefined) && (missing2 = "file")) || ((data30.line === undefined) && (missing2 = "line"))) || ((data30.column === undefined) && (missing2 = "column"))){
return refuse(validate21, instancePath+path113 + i1+path136, lacking(missing2));
}
else {
const _errs72 = errors;
for(const key5 in data30){
if(!(((key5 === "file") || (key5 === "line")) || (key5 === "column"))){
return refuse(validate21, instancePath+path113 + i1+path136, 0);
break;
}
}
if(_errs72 === errors){
if(data30.file !== undefined){
let data31 = data30.file;
const _errs73 = errors;
if(true){
if(isString(data31)){
if(isLonger(data31, 4096)){
return refuse(validate21, instancePath+path113 + i1+path137, 34);
}
}
else {
return refuse(validate21, instancePath+path113 + i1+path137, 1);
}
}
var valid15 = _errs73 === errors;
}
else {
var valid15 = true;
}
if(valid15){
if(data30.line !== undefined){
let data32 = data30.line;
const _errs75 = errors;
if(!(isInteger(data32))){
return refuse(validate21, instancePath+path113 + i1+path138, 3);
}
if(errors === _errs75){
if(isNumber(data32)){
if(data32 > 9007199254740991 || isNaN(data32)){
return refuse(validate21, instancePath+path113 + i1+path138, 4);
}
else {
if(data32 < 1 || isNaN(data32)){
return refuse(validate21, instancePath+path113 + i1+path138, 5);
}
}
}
}
var valid15 = _errs75 === errors;
}
else {
var valid15 = true;
}
if(valid15){
if(data30.column !== undefined){
let data33 = data30.column;
const _errs77 = errors;
if(!(isInteger(data33))){
return refuse(validate21, instancePath+path113 + i1+path139, 3);
}
if(errors === _errs77){
if(isNumber(data33)){
if(data33 > 9007199254740991 || isNaN(data33)){
return refuse(validate21, instancePath+path113 + i1+path139, 4);
}
else {
if(data33 < 1 || isNaN(data33)){
return refuse(validate21, instancePath+path113 + i1+path139, 5);
}
}
}
}
var valid15 = _errs77 === errors;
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
return refuse(validate21, instancePath+path113 + i1+path136, 18);
}
}
var valid4 = _errs70 === errors;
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
}
else {
return refuse(validate21, instancePath+path113 + i1, 18);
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
return refuse(validate21, instancePath+path112, 14);
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.elsewhere !== undefined){
let data34 = data.elsewhere;
const _errs79 = errors;
if(true){
if(isArray(data34)){
if(data34.length > 20000){
return refuse(validate21, instancePath+path140, 67);
}
else {
var valid16 = true;
const len9 = data34.length;
for(let i9=0; i9<len9; i9++){
let data35 = data34[i9];
const _errs81 = errors;
if(true){
if(isTable(data35)){
let missing3;
if(((data35.id === undefined) && (missing3 = "id")) || ((data35.instance === undefined) && (missing3 = "instance"))){
return refuse(validate21, instancePath+path141 + i9, lacking(missing3));
}
else {
const _errs83 = errors;
for(const key6 in data35){
if(!((key6 === "id") || (key6 === "instance"))){
return refuse(validate21, instancePath+path141 + i9, 0);
break;
}
}
if(_errs83 === errors){
if(data35.id !== undefined){
let data36 = data35.id;
const _errs84 = errors;
if(true){
if(isString(data36)){
if(isLonger(data36, 4200)){
return refuse(validate21, instancePath+path141 + i9+path17, 69);
}
else {
if(data36.length < 6 && [...data36].length < 3){
return refuse(validate21, instancePath+path141 + i9+path17, 70);
}
}
}
else {
return refuse(validate21, instancePath+path141 + i9+path17, 1);
}
}
var valid17 = _errs84 === errors;
}
else {
var valid17 = true;
}
if(valid17){
if(data35.instance !== undefined){
let data37 = data35.instance;
const _errs86 = errors;
if(true){
if(isString(data37)){
if(!pattern11.test(data37)){
return refuse(validate21, instancePath+path141 + i9+path18, 22);
}
}
else {
return refuse(validate21, instancePath+path141 + i9+path18, 1);
}
}
var valid17 = _errs86 === errors;
}
else {
var valid17 = true;
}
}
}
}
}
else {
return refuse(validate21, instancePath+path141 + i9, 18);
}
}
var valid16 = _errs81 === errors;
if(!valid16){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path140, 14);
}
}
var valid0 = _errs79 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prepares !== undefined){
let data38 = data.prepares;
const _errs88 = errors;
if(true){
if(isString(data38)){
if(!pattern5.test(data38)){
return refuse(validate21, instancePath+path142, 8);
}
}
else {
return refuse(validate21, instancePath+path142, 1);
}
}
var valid0 = _errs88 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.secrets !== undefined){
let data39 = data.secrets;
const _errs90 = errors;
if(true){
if(isArray(data39)){
if(data39.length > 1000){
return refuse(validate21, instancePath+path143, 30);
}
else {
var valid18 = true;
const len10 = data39.length;
for(let i10=0; i10<len10; i10++){
let data40 = data39[i10];
const _errs92 = errors;
if(true){
if(isTable(data40)){
let missing4;
if(((data40.name === undefined) && (missing4 = "name")) || ((data40.version === undefined) && (missing4 = "version"))){
return refuse(validate21, instancePath+path144 + i10, lacking(missing4));
}
else {
const _errs94 = errors;
for(const key7 in data40){
if(!((key7 === "name") || (key7 === "version"))){
return refuse(validate21, instancePath+path144 + i10, 0);
break;
}
}
if(_errs94 === errors){
if(data40.name !== undefined){
let data41 = data40.name;
const _errs95 = errors;
if(true){
if(isString(data41)){
if(!pattern13.test(data41)){
return refuse(validate21, instancePath+path144 + i10+path22, 24);
}
else {
if(isLonger(data41, 200)){
return refuse(validate21, instancePath+path144 + i10+path22, 25);
}
}
}
else {
return refuse(validate21, instancePath+path144 + i10+path22, 1);
}
}
var valid19 = _errs95 === errors;
}
else {
var valid19 = true;
}
if(valid19){
if(data40.version !== undefined){
let data42 = data40.version;
const _errs97 = errors;
if(!(isInteger(data42))){
return refuse(validate21, instancePath+path144 + i10+path23, 3);
}
if(errors === _errs97){
if(isNumber(data42)){
if(data42 > 9007199254740991 || isNaN(data42)){
return refuse(validate21, instancePath+path144 + i10+path23, 4);
}
else {
if(data42 < 1 || isNaN(data42)){
return refuse(validate21, instancePath+path144 + i10+path23, 5);
}
}
}
}
var valid19 = _errs97 === errors;
}
else {
var valid19 = true;
}
}
}
}
}
else {
return refuse(validate21, instancePath+path144 + i10, 18);
}
}
var valid18 = _errs92 === errors;
if(!valid18){
break;
}
}
}
}
else {
return refuse(validate21, instancePath+path143, 14);
}
}
var valid0 = _errs90 === errors;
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
const pattern45 = new RegExp("^\\/([^/\\0]+(\\/[^/\\0]+)*)?$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate24, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate24, instancePath+path71, 34);
}
}
}
else {
return refuse(validate24, instancePath+path71, 1);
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
const pattern46 = new RegExp("^[A-Za-z0-9][A-Za-z0-9._+-]*$", "u");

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
if(!pattern46.test(data0)){
return refuse(validate25, instancePath+path22, 72);
}
else {
if(isLonger(data0, 100)){
return refuse(validate25, instancePath+path22, 73);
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
if(!pattern45.test(data1)){
return refuse(validate25, instancePath+path71, 71);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate25, instancePath+path71, 34);
}
}
}
else {
return refuse(validate25, instancePath+path71, 1);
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
const pattern48 = new RegExp("^[a-z0-9][a-z0-9_-]{0,63}$", "u");
const pattern49 = new RegExp("^(https?:\\/\\/[^\\s/@]+(\\/\\S*)?|file:\\/\\S*)$", "u");
const pattern50 = new RegExp("^[A-Za-z0-9._/+~:-]+$", "u");
const pattern53 = new RegExp("^\\s*-----BEGIN PGP PUBLIC KEY BLOCK-----\\r?\\n[\\s\\S]+-----END PGP PUBLIC KEY BLOCK-----\\s*$", "u");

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
if(!pattern48.test(data0)){
return refuse(validate26, instancePath+path22, 74);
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
return refuse(validate26, instancePath+path145, 75);
}
else {
if(data1.length < 1){
return refuse(validate26, instancePath+path145, 43);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern49.test(data2)){
return refuse(validate26, instancePath+path146 + i0, 76);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate26, instancePath+path146 + i0, 40);
}
}
}
else {
return refuse(validate26, instancePath+path146 + i0, 1);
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
return refuse(validate26, instancePath+path145, 14);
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
return refuse(validate26, instancePath+path147, 75);
}
else {
if(data3.length < 1){
return refuse(validate26, instancePath+path147, 43);
}
else {
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
if(true){
if(isString(data4)){
if(!pattern50.test(data4)){
return refuse(validate26, instancePath+path148 + i1, 77);
}
else {
if(isLonger(data4, 200)){
return refuse(validate26, instancePath+path148 + i1, 25);
}
}
}
else {
return refuse(validate26, instancePath+path148 + i1, 1);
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
return refuse(validate26, instancePath+path147, 14);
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
return refuse(validate26, instancePath+path149, 78);
}
else {
const len2 = data5.length;
for(let i2=0; i2<len2; i2++){
let data6 = data5[i2];
if(true){
if(isString(data6)){
if(!pattern50.test(data6)){
return refuse(validate26, instancePath+path150 + i2, 77);
}
else {
if(isLonger(data6, 200)){
return refuse(validate26, instancePath+path150 + i2, 25);
}
}
}
else {
return refuse(validate26, instancePath+path150 + i2, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+path149, 14);
}
}
if(true){
let data7 = data.types;
if(true){
if(isArray(data7)){
if(data7.length < 1){
return refuse(validate26, instancePath+path151, 43);
}
else {
const len3 = data7.length;
for(let i3=0; i3<len3; i3++){
let data8 = data7[i3];
if(!isString(data8)){
return refuse(validate26, instancePath+path152 + i3, 1);
}
if(!((data8 === "deb") || (data8 === "deb-src"))){
return refuse(validate26, instancePath+path152 + i3, 41);
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+path151, 14);
}
}
if(true){
let data9 = data.architectures;
if(true){
if(isArray(data9)){
if(data9.length > 20){
return refuse(validate26, instancePath+path153, 75);
}
else {
const len4 = data9.length;
for(let i4=0; i4<len4; i4++){
let data10 = data9[i4];
if(true){
if(isString(data10)){
if(!pattern50.test(data10)){
return refuse(validate26, instancePath+path154 + i4, 77);
}
else {
if(isLonger(data10, 200)){
return refuse(validate26, instancePath+path154 + i4, 25);
}
}
}
else {
return refuse(validate26, instancePath+path154 + i4, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate26, instancePath+path153, 14);
}
}
if(true){
if(data.key !== undefined){
let data11 = data.key;
if(true){
if(isString(data11)){
if(!pattern53.test(data11)){
return refuse(validate26, instancePath+path115, 79);
}
else {
if(isLonger(data11, 200000)){
return refuse(validate26, instancePath+path115, 80);
}
}
}
else {
return refuse(validate26, instancePath+path115, 1);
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
if(!pattern45.test(data12)){
return refuse(validate26, instancePath+path155, 71);
}
else {
if(isLonger(data12, 4096)){
return refuse(validate26, instancePath+path155, 34);
}
}
}
else {
return refuse(validate26, instancePath+path155, 1);
}
}
}
else {
}
if(true){
if(data.trusted !== undefined){
let data13 = data.trusted;
if(typeof data13 !== "boolean"){
return refuse(validate26, instancePath+path156, 28);
}
if(true !== data13){
return refuse(validate26, instancePath+path156, 2);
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
const pattern56 = new RegExp("^[A-Za-z0-9_][A-Za-z0-9._+~-]*$", "u");
const pattern58 = new RegExp("^https?:\\/\\/[^\\s/@]+\\/\\S*$", "u");
const pattern59 = new RegExp("^[A-Za-z0-9-]{1,100}$", "u");
const pattern62 = new RegExp("^([A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?|\\d{1,10})$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate27, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate27, instancePath+path71, 34);
}
}
}
else {
return refuse(validate27, instancePath+path71, 1);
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
if(!pattern56.test(data1)){
return refuse(validate27, instancePath+path23, 81);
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
return refuse(validate27, instancePath+path157, 8);
}
}
else {
return refuse(validate27, instancePath+path157, 1);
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
if(!pattern58.test(data3)){
return refuse(validate27, instancePath+path68, 82);
}
else {
if(isLonger(data3, 4096)){
return refuse(validate27, instancePath+path68, 34);
}
}
}
else {
return refuse(validate27, instancePath+path68, 1);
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
if(!pattern59.test(key1)){
vErrors = noted(vErrors, instancePath+path69, 83);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path69, 1);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path69, 65);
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
return refuse(validate27, instancePath+path158 + key2.replace(/[~/]/g, escaped), 62);
}
}
else {
return refuse(validate27, instancePath+path158 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate27, instancePath+path69, 18);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.format !== undefined){
let data6 = data.format;
const _errs17 = errors;
if(!isString(data6)){
return refuse(validate27, instancePath+path159, 1);
}
if(!(((((((data6 === "tar") || (data6 === "tar.gz")) || (data6 === "tar.xz")) || (data6 === "tar.zst")) || (data6 === "zip")) || (data6 === "deb")) || (data6 === "file"))){
return refuse(validate27, instancePath+path159, 41);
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
if(!pattern56.test(data7)){
return refuse(validate27, instancePath+path72, 81);
}
else {
if(isLonger(data7, 200)){
return refuse(validate27, instancePath+path72, 25);
}
}
}
else {
return refuse(validate27, instancePath+path72, 1);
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
return refuse(validate27, instancePath+path160, 3);
}
if(errors === _errs21){
if(isNumber(data8)){
if(data8 > 4095 || isNaN(data8)){
return refuse(validate27, instancePath+path160, 84);
}
else {
if(data8 < 0 || isNaN(data8)){
return refuse(validate27, instancePath+path160, 7);
}
}
}
}
var valid0 = _errs21 === errors;
if(valid0){
let data9 = data.strip;
const _errs23 = errors;
if(!(isInteger(data9))){
return refuse(validate27, instancePath+path161, 3);
}
if(errors === _errs23){
if(isNumber(data9)){
if(data9 > 10 || isNaN(data9)){
return refuse(validate27, instancePath+path161, 85);
}
else {
if(data9 < 0 || isNaN(data9)){
return refuse(validate27, instancePath+path161, 7);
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
return refuse(validate27, instancePath+path162, 3);
}
if(errors === _errs27){
if(isNumber(data11)){
if(data11 > 100 || isNaN(data11)){
return refuse(validate27, instancePath+path162, 86);
}
else {
if(data11 < 1 || isNaN(data11)){
return refuse(validate27, instancePath+path162, 5);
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
return refuse(validate27, instancePath+path163, 37);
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
return refuse(validate27, instancePath+path164 + i0, 8);
}
}
else {
return refuse(validate27, instancePath+path164 + i0, 1);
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
return refuse(validate27, instancePath+path163, 14);
}
}
var valid0 = _errs29 === errors;
if(valid0){
let data14 = data.owner;
const _errs33 = errors;
if(true){
if(isString(data14)){
if(!pattern62.test(data14)){
return refuse(validate27, instancePath+path165, 87);
}
}
else {
return refuse(validate27, instancePath+path165, 1);
}
}
var valid0 = _errs33 === errors;
if(valid0){
let data15 = data.group;
const _errs35 = errors;
if(true){
if(isString(data15)){
if(!pattern62.test(data15)){
return refuse(validate27, instancePath+path78, 87);
}
}
else {
return refuse(validate27, instancePath+path78, 1);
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
return refuse(validate27, instancePath+path166, 3);
}
if(errors === _errs39){
if(isNumber(data17)){
if(data17 > 1099511627776 || isNaN(data17)){
return refuse(validate27, instancePath+path166, 88);
}
else {
if(data17 < 1 || isNaN(data17)){
return refuse(validate27, instancePath+path166, 5);
}
}
}
}
var valid0 = _errs39 === errors;
if(valid0){
let data18 = data.maxEntries;
const _errs41 = errors;
if(!(isInteger(data18))){
return refuse(validate27, instancePath+path167, 3);
}
if(errors === _errs41){
if(isNumber(data18)){
if(data18 > 1000000 || isNaN(data18)){
return refuse(validate27, instancePath+path167, 89);
}
else {
if(data18 < 1 || isNaN(data18)){
return refuse(validate27, instancePath+path167, 5);
}
}
}
}
var valid0 = _errs41 === errors;
if(valid0){
let data19 = data.timeoutMs;
const _errs43 = errors;
if(!(isInteger(data19))){
return refuse(validate27, instancePath+path67, 3);
}
if(errors === _errs43){
if(isNumber(data19)){
if(data19 > 86400000 || isNaN(data19)){
return refuse(validate27, instancePath+path67, 58);
}
else {
if(data19 < 1000 || isNaN(data19)){
return refuse(validate27, instancePath+path67, 16);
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
const pattern65 = new RegExp("^[a-zA-Z]\\w*(\\.\\w+)*$", "u");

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
return refuse(validate28, instancePath+path89, 52);
}
else {
if(data1.length < 1){
return refuse(validate28, instancePath+path89, 43);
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
return refuse(validate28, instancePath+path168 + i0, 27);
}
}
else {
return refuse(validate28, instancePath+path168 + i0, 1);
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
return refuse(validate28, instancePath+path89, 14);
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
if(!pattern45.test(data3)){
return refuse(validate28, instancePath+path71, 71);
}
else {
if(isLonger(data3, 4096)){
return refuse(validate28, instancePath+path71, 34);
}
}
}
else {
return refuse(validate28, instancePath+path71, 1);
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
if(!pattern65.test(data4)){
return refuse(validate28, instancePath+path169, 90);
}
else {
if(isLonger(data4, 256)){
return refuse(validate28, instancePath+path169, 51);
}
}
}
else {
return refuse(validate28, instancePath+path169, 1);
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
vErrors = noted(vErrors, instancePath+path170, 34);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path170, 1);
errors++;
}
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
const _errs16 = errors;
if(!(isNumber(data5))){
vErrors = noted(vErrors, instancePath+path170, 17);
errors++;
}
var _valid0 = _errs16 === errors;
valid2 = valid2 || _valid0;
const _errs18 = errors;
if(typeof data5 !== "boolean"){
vErrors = noted(vErrors, instancePath+path170, 28);
errors++;
}
var _valid0 = _errs18 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
vErrors = noted(vErrors, instancePath+path170, 10);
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
return refuse(validate28, instancePath+path171, 17);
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
return refuse(validate28, instancePath+path172, 34);
}
else {
if(data8.length < 1){
return refuse(validate28, instancePath+path172, 21);
}
}
}
else {
return refuse(validate28, instancePath+path172, 1);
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
return refuse(validate28, instancePath+path173, 33);
}
else {
if(data9.length < 1){
return refuse(validate28, instancePath+path173, 21);
}
}
}
else {
return refuse(validate28, instancePath+path173, 1);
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
return refuse(validate28, instancePath+path174, 40);
}
else {
if(data10.length < 1){
return refuse(validate28, instancePath+path174, 21);
}
}
}
else {
return refuse(validate28, instancePath+path174, 1);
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
const pattern66 = new RegExp("^[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?$", "u");
const pattern67 = new RegExp("^\\s*(ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\\.com)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,2})(?:[ \\t]+([^\\n\\r]*\\S))?\\s*$", "u");
const pattern68 = new RegExp("^[^\\n\\r]*\\S$", "u");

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
if(!pattern66.test(data0)){
return refuse(validate29, instancePath+path175, 91);
}
}
else {
return refuse(validate29, instancePath+path175, 1);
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
if(!pattern67.test(data1)){
return refuse(validate29, instancePath+path115, 92);
}
else {
if(isLonger(data1, 20000)){
return refuse(validate29, instancePath+path115, 93);
}
}
}
else {
return refuse(validate29, instancePath+path115, 1);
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
if(!pattern68.test(data2)){
return refuse(validate29, instancePath+path176, 94);
}
else {
if(isLonger(data2, 5000)){
return refuse(validate29, instancePath+path176, 95);
}
}
}
else {
return refuse(validate29, instancePath+path176, 1);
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
return refuse(validate29, instancePath+path37, 0);
break;
}
}
if(true){
let data4 = data3.except;
if(true){
if(isArray(data4)){
if(data4.length > 100){
return refuse(validate29, instancePath+path177, 37);
}
else {
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
if(true){
if(isString(data5)){
if(!pattern67.test(data5)){
return refuse(validate29, instancePath+path178 + i0, 92);
}
else {
if(isLonger(data5, 20000)){
return refuse(validate29, instancePath+path178 + i0, 93);
}
}
}
else {
return refuse(validate29, instancePath+path178 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate29, instancePath+path177, 14);
}
}
}
}
else {
return refuse(validate29, instancePath+path37, 18);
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
const pattern72 = new RegExp("^(\\*\\.)?[A-Za-z0-9_:]([A-Za-z0-9._:-]*[A-Za-z0-9])?$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate30, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate30, instancePath+path71, 34);
}
}
}
else {
return refuse(validate30, instancePath+path71, 1);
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
if(!pattern45.test(data1)){
return refuse(validate30, instancePath+path179, 71);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate30, instancePath+path179, 34);
}
}
}
else {
return refuse(validate30, instancePath+path179, 1);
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
return refuse(validate30, instancePath+path180, lacking(missing1));
}
else {
for(const key1 in data2){
if(!((key1 === "certificate") || (key1 === "key"))){
return refuse(validate30, instancePath+path180, 0);
break;
}
}
if(true){
if(data2.certificate !== undefined){
let data3 = data2.certificate;
if(true){
if(isString(data3)){
if(isLonger(data3, 100000)){
return refuse(validate30, instancePath+path181, 96);
}
else {
if(data3.length < 1){
return refuse(validate30, instancePath+path181, 21);
}
}
}
else {
return refuse(validate30, instancePath+path181, 1);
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
return refuse(validate30, instancePath+path182, 96);
}
else {
if(data4.length < 1){
return refuse(validate30, instancePath+path182, 21);
}
}
}
else {
return refuse(validate30, instancePath+path182, 1);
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
return refuse(validate30, instancePath+path180, 18);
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
return refuse(validate30, instancePath+path183, lacking(missing2));
}
else {
for(const key2 in data5){
if(!((key2 === "certificate") || (key2 === "key"))){
return refuse(validate30, instancePath+path183, 0);
break;
}
}
if(true){
if(data5.certificate !== undefined){
let data6 = data5.certificate;
if(true){
if(isString(data6)){
if(isLonger(data6, 100000)){
return refuse(validate30, instancePath+path184, 96);
}
else {
if(data6.length < 1){
return refuse(validate30, instancePath+path184, 21);
}
}
}
else {
return refuse(validate30, instancePath+path184, 1);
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
return refuse(validate30, instancePath+path185, 96);
}
else {
if(data7.length < 1){
return refuse(validate30, instancePath+path185, 21);
}
}
}
else {
return refuse(validate30, instancePath+path185, 1);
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
return refuse(validate30, instancePath+path183, 18);
}
}
}
else {
}
if(true){
if(data.from !== undefined){
let data8 = data.from;
if(!isString(data8)){
return refuse(validate30, instancePath+path186, 1);
}
if("controller" !== data8){
return refuse(validate30, instancePath+path186, 2);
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
return refuse(validate30, instancePath+path156, 96);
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
let data10 = data.names;
if(true){
if(isArray(data10)){
if(data10.length > 100){
return refuse(validate30, instancePath+path187, 37);
}
else {
const len0 = data10.length;
for(let i0=0; i0<len0; i0++){
let data11 = data10[i0];
if(true){
if(isString(data11)){
if(!pattern72.test(data11)){
return refuse(validate30, instancePath+path188 + i0, 97);
}
else {
if(isLonger(data11, 253)){
return refuse(validate30, instancePath+path188 + i0, 54);
}
}
}
else {
return refuse(validate30, instancePath+path188 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate30, instancePath+path187, 14);
}
}
if(true){
let data12 = data.usages;
if(true){
if(isArray(data12)){
if(data12.length < 1){
return refuse(validate30, instancePath+path189, 43);
}
else {
const len1 = data12.length;
for(let i1=0; i1<len1; i1++){
let data13 = data12[i1];
if(!isString(data13)){
return refuse(validate30, instancePath+path190 + i1, 1);
}
if(!((data13 === "server") || (data13 === "client"))){
return refuse(validate30, instancePath+path190 + i1, 41);
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate30, instancePath+path189, 14);
}
}
if(true){
let data14 = data.keyType;
if(!isString(data14)){
return refuse(validate30, instancePath+path191, 1);
}
if(!(((data14 === "ec") || (data14 === "rsa")) || (data14 === "ed25519"))){
return refuse(validate30, instancePath+path191, 41);
}
if(true){
let data15 = data.days;
if(!(isInteger(data15))){
return refuse(validate30, instancePath+path192, 3);
}
if(true){
if(isNumber(data15)){
if(data15 > 3650 || isNaN(data15)){
return refuse(validate30, instancePath+path192, 98);
}
else {
if(data15 < 1 || isNaN(data15)){
return refuse(validate30, instancePath+path192, 5);
}
}
}
}
if(true){
if(data.renewDays !== undefined){
let data16 = data.renewDays;
if(!(isInteger(data16))){
return refuse(validate30, instancePath+path193, 3);
}
if(true){
if(isNumber(data16)){
if(data16 > 3649 || isNaN(data16)){
return refuse(validate30, instancePath+path193, 99);
}
else {
if(data16 < 1 || isNaN(data16)){
return refuse(validate30, instancePath+path193, 5);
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
return refuse(validate30, instancePath+path80, 38);
}
else {
if(data17.length < 1){
return refuse(validate30, instancePath+path80, 43);
}
else {
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
let data18 = data17[i2];
if(!(isInteger(data18))){
return refuse(validate30, instancePath+path81 + i2, 3);
}
if(true){
if(isNumber(data18)){
if(data18 > 65535 || isNaN(data18)){
return refuse(validate30, instancePath+path81 + i2, 45);
}
else {
if(data18 < 1 || isNaN(data18)){
return refuse(validate30, instancePath+path81 + i2, 5);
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
return refuse(validate30, instancePath+path80, 14);
}
}
}
else {
}
if(true){
let data19 = data.owner;
if(true){
if(isString(data19)){
if(!pattern62.test(data19)){
return refuse(validate30, instancePath+path165, 87);
}
}
else {
return refuse(validate30, instancePath+path165, 1);
}
}
if(true){
let data20 = data.group;
if(true){
if(isString(data20)){
if(!pattern62.test(data20)){
return refuse(validate30, instancePath+path78, 87);
}
}
else {
return refuse(validate30, instancePath+path78, 1);
}
}
if(true){
let data21 = data.mode;
if(!(isInteger(data21))){
return refuse(validate30, instancePath+path160, 3);
}
if(true){
if(isNumber(data21)){
if(data21 > 4095 || isNaN(data21)){
return refuse(validate30, instancePath+path160, 84);
}
else {
if(data21 < 0 || isNaN(data21)){
return refuse(validate30, instancePath+path160, 7);
}
}
}
}
if(true){
let data22 = data.keyMode;
if(!(isInteger(data22))){
return refuse(validate30, instancePath+path194, 3);
}
if(true){
if(isNumber(data22)){
if(data22 > 4095 || isNaN(data22)){
return refuse(validate30, instancePath+path194, 84);
}
else {
if(data22 < 0 || isNaN(data22)){
return refuse(validate30, instancePath+path194, 7);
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
const pattern75 = new RegExp("^([a-z][a-z0-9-]{0,62}\\.)?[a-z][a-zA-Z0-9]{0,40}:.+$", "u");
const pattern79 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$", "u");
const pattern80 = new RegExp("^(\\*|[^\\s/]+\\.service|(tcp|udp)\\/[\\d*]+|container\\/\\S+)$", "u");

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
return refuse(validate31, instancePath+path76, 52);
}
else {
if(data1.length < 1){
return refuse(validate31, instancePath+path76, 43);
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
return refuse(validate31, instancePath+path77 + i0, 27);
}
}
else {
return refuse(validate31, instancePath+path77 + i0, 1);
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
return refuse(validate31, instancePath+path76, 14);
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
return refuse(validate31, instancePath+path195, 52);
}
else {
if(data3.length < 1){
return refuse(validate31, instancePath+path195, 43);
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
return refuse(validate31, instancePath+path196 + i1, 27);
}
}
else {
return refuse(validate31, instancePath+path196 + i1, 1);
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
return refuse(validate31, instancePath+path195, 14);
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
if(!pattern75.test(data6)){
return refuse(validate31, instancePath+path197 + i2, 100);
}
else {
if(isLonger(data6, 4200)){
return refuse(validate31, instancePath+path197 + i2, 69);
}
}
}
else {
return refuse(validate31, instancePath+path197 + i2, 1);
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
if(!pattern45.test(data7)){
return refuse(validate31, instancePath+path198, 71);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate31, instancePath+path198, 34);
}
}
}
else {
return refuse(validate31, instancePath+path198, 1);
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
return refuse(validate31, instancePath+path67, 3);
}
if(errors === _errs18){
if(isNumber(data8)){
if(data8 > 604800000 || isNaN(data8)){
return refuse(validate31, instancePath+path67, 101);
}
else {
if(data8 < 1000 || isNaN(data8)){
return refuse(validate31, instancePath+path67, 16);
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
if(!pattern62.test(data9)){
return refuse(validate31, instancePath+path175, 87);
}
}
else {
return refuse(validate31, instancePath+path175, 1);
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
if(!pattern45.test(data10)){
return refuse(validate31, instancePath+path199, 71);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate31, instancePath+path199, 34);
}
}
}
else {
return refuse(validate31, instancePath+path199, 1);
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
if(!pattern79.test(key1)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid4 = _errs26 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path200, 65);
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
return refuse(validate31, instancePath+path201 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate31, instancePath+path201 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate31, instancePath+path200, 18);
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
return refuse(validate31, instancePath+path90, 28);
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
return refuse(validate31, instancePath+path202, 52);
}
else {
var valid6 = true;
const len3 = data15.length;
for(let i3=0; i3<len3; i3++){
let data16 = data15[i3];
const _errs37 = errors;
if(true){
if(isString(data16)){
if(!pattern80.test(data16)){
return refuse(validate31, instancePath+path203 + i3, 103);
}
else {
if(isLonger(data16, 300)){
return refuse(validate31, instancePath+path203 + i3, 13);
}
}
}
else {
return refuse(validate31, instancePath+path203 + i3, 1);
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
return refuse(validate31, instancePath+path202, 14);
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
return refuse(validate31, instancePath+path204, 1);
}
if(!((data17 === "rerun") || (data17 === "fail"))){
return refuse(validate31, instancePath+path204, 41);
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
const pattern81 = new RegExp("^[a-z0-9][a-z0-9_-]{0,62}$", "u");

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
if(!pattern81.test(data0)){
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
if(!pattern45.test(data2)){
return refuse(validate32, instancePath+path199, 71);
}
else {
if(isLonger(data2, 4096)){
return refuse(validate32, instancePath+path199, 34);
}
}
}
else {
return refuse(validate32, instancePath+path199, 1);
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
if(!pattern79.test(key1)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid1 = _errs10 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path200, 65);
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
return refuse(validate32, instancePath+path201 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate32, instancePath+path201 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate32, instancePath+path200, 18);
}
}
var valid0 = _errs8 === errors;
if(valid0){
let data5 = data.timeoutMs;
const _errs15 = errors;
if(!(isInteger(data5))){
return refuse(validate32, instancePath+path67, 3);
}
if(errors === _errs15){
if(isNumber(data5)){
if(data5 > 86400000 || isNaN(data5)){
return refuse(validate32, instancePath+path67, 58);
}
else {
if(data5 < 1000 || isNaN(data5)){
return refuse(validate32, instancePath+path67, 16);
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
const pattern85 = new RegExp("^[a-z0-9][a-z0-9.-]*(:[0-9]+)?\\/[a-z0-9._/-]+(:[A-Za-z0-9._-]+)?@sha256:[0-9a-f]{64}$", "u");
const pattern88 = new RegExp("^[^\\n\\r\\0]*$", "u");
const pattern92 = new RegExp("^([0-9a-f.:[\\]]+:)?[0-9]{1,5}:[0-9]{1,5}(\\/(tcp|udp))?$", "u");
const pattern94 = new RegExp("^\\/[^:]*:\\/[^:]*(:[a-zA-Z,]+)?$", "u");
const pattern96 = new RegExp("^[a-z0-9][a-z0-9_.:-]*$", "u");
const pattern98 = new RegExp("^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$", "u");
const pattern101 = new RegExp("^[A-Za-z0-9:_.\\\\@-]+$", "u");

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
if(!pattern81.test(data0)){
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
if(!pattern85.test(data1)){
return refuse(validate33, instancePath+path205, 105);
}
else {
if(isLonger(data1, 1024)){
return refuse(validate33, instancePath+path205, 40);
}
}
}
else {
return refuse(validate33, instancePath+path205, 1);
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
return refuse(validate33, instancePath+path206, lacking(missing1));
}
else {
const _errs8 = errors;
for(const key1 in data2){
if(!((key1 === "sha256") || (key1 === "id"))){
return refuse(validate33, instancePath+path206, 0);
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
return refuse(validate33, instancePath+path207, 8);
}
}
else {
return refuse(validate33, instancePath+path207, 1);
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
return refuse(validate33, instancePath+path208, 8);
}
}
else {
return refuse(validate33, instancePath+path208, 1);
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
return refuse(validate33, instancePath+path206, 18);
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
return refuse(validate33, instancePath+path209, 1);
}
if(!((data5 === "podman") || (data5 === "docker"))){
return refuse(validate33, instancePath+path209, 41);
}
var valid0 = _errs13 === errors;
if(valid0){
let data6 = data.command;
const _errs15 = errors;
if(true){
if(isArray(data6)){
if(data6.length > 256){
return refuse(validate33, instancePath+path89, 52);
}
else {
var valid2 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs17 = errors;
if(true){
if(isString(data7)){
if(!pattern88.test(data7)){
return refuse(validate33, instancePath+path168 + i0, 106);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate33, instancePath+path168 + i0, 34);
}
}
}
else {
return refuse(validate33, instancePath+path168 + i0, 1);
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
return refuse(validate33, instancePath+path89, 14);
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
if(!pattern79.test(key2)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid3 = _errs21 === errors;
if(!valid3){
vErrors = noted(vErrors, instancePath+path200, 65);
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
if(!pattern88.test(data9)){
return refuse(validate33, instancePath+path201 + key3.replace(/[~/]/g, escaped), 106);
}
else {
if(isLonger(data9, 32768)){
return refuse(validate33, instancePath+path201 + key3.replace(/[~/]/g, escaped), 19);
}
}
}
else {
return refuse(validate33, instancePath+path201 + key3.replace(/[~/]/g, escaped), 1);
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
return refuse(validate33, instancePath+path200, 18);
}
}
var valid0 = _errs19 === errors;
if(valid0){
let data10 = data.ports;
const _errs26 = errors;
if(true){
if(isArray(data10)){
if(data10.length > 100){
return refuse(validate33, instancePath+path80, 37);
}
else {
var valid5 = true;
const len1 = data10.length;
for(let i1=0; i1<len1; i1++){
let data11 = data10[i1];
const _errs28 = errors;
const _errs30 = errors;
if(isString(data11)){
if(!pattern88.test(data11)){
return refuse(validate33, instancePath+path81 + i1, 106);
}
}
var valid6 = _errs30 === errors;
if(valid6){
const _errs31 = errors;
if(isString(data11)){
if(!pattern92.test(data11)){
return refuse(validate33, instancePath+path81 + i1, 107);
}
}
var valid6 = _errs31 === errors;
}
if(errors === _errs28){
if(isString(data11)){
if(isLonger(data11, 4096)){
return refuse(validate33, instancePath+path81 + i1, 34);
}
}
else {
return refuse(validate33, instancePath+path81 + i1, 1);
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
return refuse(validate33, instancePath+path80, 14);
}
}
var valid0 = _errs26 === errors;
if(valid0){
let data12 = data.volumes;
const _errs32 = errors;
if(true){
if(isArray(data12)){
if(data12.length > 100){
return refuse(validate33, instancePath+path210, 37);
}
else {
var valid7 = true;
const len2 = data12.length;
for(let i2=0; i2<len2; i2++){
let data13 = data12[i2];
const _errs34 = errors;
const _errs36 = errors;
if(isString(data13)){
if(!pattern88.test(data13)){
return refuse(validate33, instancePath+path211 + i2, 106);
}
}
var valid8 = _errs36 === errors;
if(valid8){
const _errs37 = errors;
if(isString(data13)){
if(!pattern94.test(data13)){
return refuse(validate33, instancePath+path211 + i2, 108);
}
}
var valid8 = _errs37 === errors;
}
if(errors === _errs34){
if(isString(data13)){
if(isLonger(data13, 4096)){
return refuse(validate33, instancePath+path211 + i2, 34);
}
}
else {
return refuse(validate33, instancePath+path211 + i2, 1);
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
return refuse(validate33, instancePath+path210, 14);
}
}
var valid0 = _errs32 === errors;
if(valid0){
if(data.network !== undefined){
let data14 = data.network;
const _errs38 = errors;
const _errs40 = errors;
if(isString(data14)){
if(!pattern88.test(data14)){
return refuse(validate33, instancePath+path212, 106);
}
}
var valid9 = _errs40 === errors;
if(valid9){
const _errs41 = errors;
if(isString(data14)){
if(!pattern96.test(data14)){
return refuse(validate33, instancePath+path212, 109);
}
}
var valid9 = _errs41 === errors;
}
if(errors === _errs38){
if(isString(data14)){
if(isLonger(data14, 4096)){
return refuse(validate33, instancePath+path212, 34);
}
}
else {
return refuse(validate33, instancePath+path212, 1);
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
if(!pattern88.test(data15)){
return refuse(validate33, instancePath+path175, 106);
}
}
var valid10 = _errs44 === errors;
if(valid10){
const _errs45 = errors;
if(isString(data15)){
if(!pattern98.test(data15)){
return refuse(validate33, instancePath+path175, 110);
}
}
var valid10 = _errs45 === errors;
}
if(errors === _errs42){
if(isString(data15)){
if(isLonger(data15, 4096)){
return refuse(validate33, instancePath+path175, 34);
}
}
else {
return refuse(validate33, instancePath+path175, 1);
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
return refuse(validate33, instancePath+path176, 37);
}
else {
var valid11 = true;
const len3 = data17.length;
for(let i3=0; i3<len3; i3++){
let data18 = data17[i3];
const _errs50 = errors;
if(true){
if(isString(data18)){
if(!pattern88.test(data18)){
return refuse(validate33, instancePath+path213 + i3, 106);
}
else {
if(isLonger(data18, 4096)){
return refuse(validate33, instancePath+path213 + i3, 34);
}
}
}
else {
return refuse(validate33, instancePath+path213 + i3, 1);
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
return refuse(validate33, instancePath+path176, 14);
}
}
var valid0 = _errs48 === errors;
if(valid0){
let data19 = data.after;
const _errs52 = errors;
if(true){
if(isArray(data19)){
if(data19.length > 50){
return refuse(validate33, instancePath+path214, 78);
}
else {
var valid12 = true;
const len4 = data19.length;
for(let i4=0; i4<len4; i4++){
let data20 = data19[i4];
const _errs54 = errors;
const _errs56 = errors;
if(isString(data20)){
if(!pattern88.test(data20)){
return refuse(validate33, instancePath+path215 + i4, 106);
}
}
var valid13 = _errs56 === errors;
if(valid13){
const _errs57 = errors;
if(isString(data20)){
if(!pattern101.test(data20)){
return refuse(validate33, instancePath+path215 + i4, 111);
}
}
var valid13 = _errs57 === errors;
}
if(errors === _errs54){
if(isString(data20)){
if(isLonger(data20, 4096)){
return refuse(validate33, instancePath+path215 + i4, 34);
}
}
else {
return refuse(validate33, instancePath+path215 + i4, 1);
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
return refuse(validate33, instancePath+path214, 14);
}
}
var valid0 = _errs52 === errors;
if(valid0){
let data21 = data.stopSeconds;
const _errs58 = errors;
if(!(isInteger(data21))){
return refuse(validate33, instancePath+path216, 3);
}
if(errors === _errs58){
if(isNumber(data21)){
if(data21 > 86400 || isNaN(data21)){
return refuse(validate33, instancePath+path216, 112);
}
else {
if(data21 < 1 || isNaN(data21)){
return refuse(validate33, instancePath+path216, 5);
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
const pattern102 = new RegExp("^[A-Za-z0-9_-]+$", "u");
const pattern104 = new RegExp("^[^\\n\\r]*$", "u");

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
if(!pattern102.test(data0)){
return refuse(validate34, instancePath+path22, 113);
}
else {
if(isLonger(data0, 100)){
return refuse(validate34, instancePath+path22, 73);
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
return refuse(validate34, instancePath+path217, 25);
}
}
else {
return refuse(validate34, instancePath+path217, 1);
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
if(!pattern66.test(data2)){
return refuse(validate34, instancePath+path175, 91);
}
}
else {
return refuse(validate34, instancePath+path175, 1);
}
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.command !== undefined){
let data3 = data.command;
const _errs8 = errors;
if(true){
if(isString(data3)){
if(!pattern104.test(data3)){
return refuse(validate34, instancePath+path89, 114);
}
else {
if(isLonger(data3, 5000)){
return refuse(validate34, instancePath+path89, 95);
}
else {
if(data3.length < 1){
return refuse(validate34, instancePath+path89, 21);
}
}
}
}
else {
return refuse(validate34, instancePath+path89, 1);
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
if(!pattern79.test(key1)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path200, 65);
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
if(!pattern104.test(data5)){
return refuse(validate34, instancePath+path201 + key2.replace(/[~/]/g, escaped), 114);
}
else {
if(isLonger(data5, 1000)){
return refuse(validate34, instancePath+path201 + key2.replace(/[~/]/g, escaped), 115);
}
}
}
else {
return refuse(validate34, instancePath+path201 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate34, instancePath+path200, 18);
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
if(!pattern45.test(data0)){
return refuse(validate35, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate35, instancePath+path71, 34);
}
}
}
else {
return refuse(validate35, instancePath+path71, 1);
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
if(!pattern62.test(data1)){
return refuse(validate35, instancePath+path165, 87);
}
}
else {
return refuse(validate35, instancePath+path165, 1);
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
if(!pattern62.test(data2)){
return refuse(validate35, instancePath+path78, 87);
}
}
else {
return refuse(validate35, instancePath+path78, 1);
}
}
}
else {
}
if(true){
if(data.mode !== undefined){
let data3 = data.mode;
if(!(isInteger(data3))){
return refuse(validate35, instancePath+path160, 3);
}
if(true){
if(isNumber(data3)){
if(data3 > 4095 || isNaN(data3)){
return refuse(validate35, instancePath+path160, 84);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate35, instancePath+path160, 7);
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
const pattern110 = new RegExp("^[A-Za-z0-9][\\w.+-]{0,63}$", "u");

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
if(!pattern110.test(data0)){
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
if(!pattern110.test(data1)){
vErrors = noted(vErrors, instancePath+path95, 116);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path95, 1);
errors++;
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
const _errs8 = errors;
if(typeof data1 !== "boolean"){
vErrors = noted(vErrors, instancePath+path95, 28);
errors++;
}
if(false !== data1){
vErrors = noted(vErrors, instancePath+path95, 2);
errors++;
}
var _valid0 = _errs8 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+path95, 10);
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
const pattern112 = new RegExp("^[A-Za-z0-9][\\w.-]{0,63}$", "u");
const pattern113 = new RegExp("^(https?:\\/\\/[^\\s/@,]+(\\/[^\\s,]*)?|file:\\/\\/\\/[^\\s,]*)$", "u");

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
if(!pattern112.test(data0)){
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
return refuse(validate37, instancePath+path218, 75);
}
else {
if(data1.length < 1){
return refuse(validate37, instancePath+path218, 43);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern113.test(data2)){
return refuse(validate37, instancePath+path219 + i0, 118);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate37, instancePath+path219 + i0, 40);
}
}
}
else {
return refuse(validate37, instancePath+path219 + i0, 1);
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
return refuse(validate37, instancePath+path218, 14);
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
if(!pattern113.test(data3)){
return refuse(validate37, instancePath+path220, 118);
}
else {
if(isLonger(data3, 1024)){
return refuse(validate37, instancePath+path220, 40);
}
}
}
else {
return refuse(validate37, instancePath+path220, 1);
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
if(!pattern113.test(data4)){
return refuse(validate37, instancePath+path221, 118);
}
else {
if(isLonger(data4, 1024)){
return refuse(validate37, instancePath+path221, 40);
}
}
}
else {
return refuse(validate37, instancePath+path221, 1);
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
if(!pattern53.test(data5)){
return refuse(validate37, instancePath+path115, 79);
}
else {
if(isLonger(data5, 200000)){
return refuse(validate37, instancePath+path115, 80);
}
}
}
else {
return refuse(validate37, instancePath+path115, 1);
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
if(!pattern45.test(data6)){
return refuse(validate37, instancePath+path155, 71);
}
else {
if(isLonger(data6, 4096)){
return refuse(validate37, instancePath+path155, 34);
}
}
}
else {
return refuse(validate37, instancePath+path155, 1);
}
}
}
else {
}
if(true){
if(data.trusted !== undefined){
let data7 = data.trusted;
if(typeof data7 !== "boolean"){
return refuse(validate37, instancePath+path156, 28);
}
if(true !== data7){
return refuse(validate37, instancePath+path156, 2);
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
return refuse(validate37, instancePath+path222, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 99 || isNaN(data9)){
return refuse(validate37, instancePath+path222, 119);
}
else {
if(data9 < 1 || isNaN(data9)){
return refuse(validate37, instancePath+path222, 5);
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
const pattern118 = new RegExp("^(\\*\\.)?[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)+$", "u");
const pattern119 = new RegExp("^[^\\p{Cc}]*$", "u");
const pattern120 = new RegExp("^[A-Za-z0-9:][A-Za-z0-9:.-]*$", "u");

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
if(!pattern118.test(data0)){
return refuse(validate38, instancePath+path22, 120);
}
else {
if(isLonger(data0, 253)){
return refuse(validate38, instancePath+path22, 54);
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
return refuse(validate38, instancePath+path0, 41);
}
if(true){
if(data.values !== undefined){
let data2 = data.values;
if(true){
if(isArray(data2)){
if(data2.length > 100){
return refuse(validate38, instancePath+path223, 37);
}
else {
if(data2.length < 1){
return refuse(validate38, instancePath+path223, 43);
}
else {
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
if(true){
if(isString(data3)){
if(!pattern119.test(data3)){
return refuse(validate38, instancePath+path224 + i0, 121);
}
else {
if(isLonger(data3, 4000)){
return refuse(validate38, instancePath+path224 + i0, 122);
}
else {
if(data3.length < 1){
return refuse(validate38, instancePath+path224 + i0, 21);
}
}
}
}
else {
return refuse(validate38, instancePath+path224 + i0, 1);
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
return refuse(validate38, instancePath+path223, 14);
}
}
}
else {
}
if(true){
let data4 = data.ttl;
if(!(isInteger(data4))){
return refuse(validate38, instancePath+path225, 3);
}
if(true){
if(isNumber(data4)){
if(data4 > 2147483647 || isNaN(data4)){
return refuse(validate38, instancePath+path225, 123);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate38, instancePath+path225, 7);
}
}
}
}
if(true){
if(data.server !== undefined){
let data5 = data.server;
if(true){
if(isString(data5)){
if(!pattern120.test(data5)){
return refuse(validate38, instancePath+path226, 124);
}
else {
if(isLonger(data5, 253)){
return refuse(validate38, instancePath+path226, 54);
}
}
}
else {
return refuse(validate38, instancePath+path226, 1);
}
}
}
else {
}
if(true){
let data6 = data.port;
if(!(isInteger(data6))){
return refuse(validate38, instancePath+path66, 3);
}
if(true){
if(isNumber(data6)){
if(data6 > 65535 || isNaN(data6)){
return refuse(validate38, instancePath+path66, 45);
}
else {
if(data6 < 1 || isNaN(data6)){
return refuse(validate38, instancePath+path66, 5);
}
}
}
}
if(true){
if(data.keyFile !== undefined){
let data7 = data.keyFile;
if(true){
if(isString(data7)){
if(!pattern45.test(data7)){
return refuse(validate38, instancePath+path155, 71);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate38, instancePath+path155, 34);
}
}
}
else {
return refuse(validate38, instancePath+path155, 1);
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
const pattern123 = new RegExp("^[^/](.*[^/])?$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate39, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate39, instancePath+path71, 34);
}
}
}
else {
return refuse(validate39, instancePath+path71, 1);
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
return refuse(validate39, instancePath+path227, 30);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern123.test(data2)){
return refuse(validate39, instancePath+path228 + i0, 125);
}
else {
if(isLonger(data2, 4096)){
return refuse(validate39, instancePath+path228 + i0, 34);
}
else {
if(data2.length < 1){
return refuse(validate39, instancePath+path228 + i0, 21);
}
}
}
}
else {
return refuse(validate39, instancePath+path228 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate39, instancePath+path227, 14);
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
const pattern125 = new RegExp("^[^\\s#]\\S*( \\S+)*$", "u");
const pattern128 = new RegExp("^[A-Za-z0-9][A-Za-z0-9._:/-]*( [A-Za-z0-9._:/-]+)*$", "u");
const pattern129 = new RegExp("^[^\\s\\w]+$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate40, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate40, instancePath+path71, 34);
}
}
}
else {
return refuse(validate40, instancePath+path71, 1);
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
return refuse(validate40, instancePath+path229, 1);
}
if(!((data2 === "utf8") || (data2 === "base64"))){
return refuse(validate40, instancePath+path229, 41);
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.seed !== undefined){
let data3 = data.seed;
const _errs8 = errors;
if(true){
if(isString(data3)){
if(isLonger(data3, 8000000)){
return refuse(validate40, instancePath+path230, 126);
}
}
else {
return refuse(validate40, instancePath+path230, 1);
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
if(!pattern125.test(key1)){
vErrors = noted(vErrors, instancePath+path231, 127);
errors++;
}
else {
if(isLonger(key1, 256)){
vErrors = noted(vErrors, instancePath+path231, 51);
errors++;
}
else {
if(key1.length < 1){
vErrors = noted(vErrors, instancePath+path231, 21);
errors++;
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+path231, 1);
errors++;
}
}
var valid1 = _errs12 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path231, 65);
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
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 1);
errors++;
}
var _valid0 = _errs17 === errors;
valid3 = valid3 || _valid0;
const _errs19 = errors;
if(!(isNumber(data5))){
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 17);
errors++;
}
var _valid0 = _errs19 === errors;
valid3 = valid3 || _valid0;
const _errs21 = errors;
if(typeof data5 !== "boolean"){
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 28);
errors++;
}
var _valid0 = _errs21 === errors;
valid3 = valid3 || _valid0;
const _errs23 = errors;
if(data5 !== null){
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 9);
errors++;
}
var _valid0 = _errs23 === errors;
valid3 = valid3 || _valid0;
const _errs25 = errors;
if(true){
if(!(isArray(data5))){
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 14);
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
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 1);
errors++;
}
var valid4 = _errs29 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 65);
errors++;
break;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 18);
errors++;
}
}
var _valid0 = _errs27 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+path232 + key2.replace(/[~/]/g, escaped), 10);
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
return refuse(validate40, instancePath+path231, 18);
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
return refuse(validate40, instancePath+path233, 30);
}
else {
var valid5 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs34 = errors;
if(true){
if(isString(data7)){
if(!pattern125.test(data7)){
return refuse(validate40, instancePath+path234 + i0, 127);
}
else {
if(isLonger(data7, 256)){
return refuse(validate40, instancePath+path234 + i0, 51);
}
else {
if(data7.length < 1){
return refuse(validate40, instancePath+path234 + i0, 21);
}
}
}
}
else {
return refuse(validate40, instancePath+path234 + i0, 1);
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
return refuse(validate40, instancePath+path233, 14);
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
return refuse(validate40, instancePath+path159, 1);
}
if(!((((((data8 === "redis") || (data8 === "equals")) || (data8 === "space")) || (data8 === "ini")) || (data8 === "yaml")) || (data8 === "json"))){
return refuse(validate40, instancePath+path159, 41);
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
return refuse(validate40, instancePath+path85, 30);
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
return refuse(validate40, instancePath+path235 + i1, 0);
break;
}
}
if(_errs42 === errors){
if(data10.line !== undefined){
let data11 = data10.line;
const _errs43 = errors;
if(true){
if(isString(data11)){
if(!pattern104.test(data11)){
return refuse(validate40, instancePath+path235 + i1+path236, 114);
}
else {
if(isLonger(data11, 10000)){
return refuse(validate40, instancePath+path235 + i1+path236, 128);
}
}
}
else {
return refuse(validate40, instancePath+path235 + i1+path236, 1);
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
return refuse(validate40, instancePath+path235 + i1+path237, 115);
}
else {
if(data12.length < 1){
return refuse(validate40, instancePath+path235 + i1+path237, 21);
}
}
}
else {
return refuse(validate40, instancePath+path235 + i1+path237, 1);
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
return refuse(validate40, instancePath+path235 + i1+path32, 28);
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
return refuse(validate40, instancePath+path235 + i1+path214, 115);
}
else {
if(data14.length < 1){
return refuse(validate40, instancePath+path235 + i1+path214, 21);
}
}
}
else {
return refuse(validate40, instancePath+path235 + i1+path214, 1);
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
return refuse(validate40, instancePath+path235 + i1+path238, 115);
}
else {
if(data15.length < 1){
return refuse(validate40, instancePath+path235 + i1+path238, 21);
}
}
}
else {
return refuse(validate40, instancePath+path235 + i1+path238, 1);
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
return refuse(validate40, instancePath+path235 + i1+path98, 28);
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
return refuse(validate40, instancePath+path235 + i1, 18);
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
return refuse(validate40, instancePath+path85, 14);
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
if(!pattern128.test(key5)){
vErrors = noted(vErrors, instancePath+path239, 129);
errors++;
}
else {
if(isLonger(key5, 100)){
vErrors = noted(vErrors, instancePath+path239, 73);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path239, 1);
errors++;
}
}
var valid8 = _errs57 === errors;
if(!valid8){
vErrors = noted(vErrors, instancePath+path239, 65);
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
return refuse(validate40, instancePath+path240 + key6.replace(/[~/]/g, escaped), 130);
}
}
else {
return refuse(validate40, instancePath+path240 + key6.replace(/[~/]/g, escaped), 1);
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
return refuse(validate40, instancePath+path239, 18);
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
return refuse(validate40, instancePath+path241, 1);
}
if(!((data19 === "rolecall") || (data19 === "plain"))){
return refuse(validate40, instancePath+path241, 41);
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
if(!pattern129.test(data20)){
return refuse(validate40, instancePath+path242, 131);
}
else {
if(isLonger(data20, 10)){
return refuse(validate40, instancePath+path242, 132);
}
}
}
else {
return refuse(validate40, instancePath+path242, 1);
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
if(!pattern62.test(data21)){
return refuse(validate40, instancePath+path165, 87);
}
}
else {
return refuse(validate40, instancePath+path165, 1);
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
if(!pattern62.test(data22)){
return refuse(validate40, instancePath+path78, 87);
}
}
else {
return refuse(validate40, instancePath+path78, 1);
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
return refuse(validate40, instancePath+path160, 3);
}
if(errors === _errs70){
if(isNumber(data23)){
if(data23 > 4095 || isNaN(data23)){
return refuse(validate40, instancePath+path160, 84);
}
else {
if(data23 < 0 || isNaN(data23)){
return refuse(validate40, instancePath+path160, 7);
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
return refuse(validate40, instancePath+path243, 52);
}
else {
if(data26.length < 1){
return refuse(validate40, instancePath+path243, 43);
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
return refuse(validate40, instancePath+path244 + i2, 27);
}
}
else {
return refuse(validate40, instancePath+path244 + i2, 1);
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
return refuse(validate40, instancePath+path243, 14);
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
const pattern133 = new RegExp("^[A-Za-z0-9_.-]{1,12}$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate41, instancePath+path245, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate41, instancePath+path245, 34);
}
}
}
else {
return refuse(validate41, instancePath+path245, 1);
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
return refuse(validate41, instancePath+path0, 41);
}
}
else {
}
if(true){
if(data.label !== undefined){
let data2 = data.label;
if(true){
if(isString(data2)){
if(!pattern133.test(data2)){
return refuse(validate41, instancePath+path246, 133);
}
}
else {
return refuse(validate41, instancePath+path246, 1);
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
return refuse(validate41, instancePath+path176, 52);
}
else {
if(data3.length < 1){
return refuse(validate41, instancePath+path176, 43);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate41, instancePath+path213 + i0, 27);
}
}
else {
return refuse(validate41, instancePath+path213 + i0, 1);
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
return refuse(validate41, instancePath+path176, 14);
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
const pattern134 = new RegExp("^[a-z][a-z0-9_]{0,30}$", "u");
const pattern135 = new RegExp("^\\d{1,5}-\\d{1,5}$", "u");
const pattern136 = new RegExp("^(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\\/\\d{1,3})?$", "u");
const pattern137 = new RegExp("^[\\w .,:()/-]+$", "u");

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
if(!pattern134.test(data0)){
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
return refuse(validate42, instancePath+path247, 30);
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
return refuse(validate42, instancePath+path248 + i0, 0);
break;
}
}
if(_errs8 === errors){
let data3 = data2.protocol;
const _errs9 = errors;
if(!isString(data3)){
return refuse(validate42, instancePath+path248 + i0+path249, 1);
}
if(!(((data3 === "tcp") || (data3 === "udp")) || (data3 === "any"))){
return refuse(validate42, instancePath+path248 + i0+path249, 41);
}
var valid2 = _errs9 === errors;
if(valid2){
if(data2.ports !== undefined){
let data4 = data2.ports;
const _errs11 = errors;
if(true){
if(isArray(data4)){
if(data4.length > 100){
return refuse(validate42, instancePath+path248 + i0+path80, 37);
}
else {
if(data4.length < 1){
return refuse(validate42, instancePath+path248 + i0+path80, 43);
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
vErrors = noted(vErrors, instancePath+path248 + i0+path81 + i1, 3);
errors++;
}
if(errors === _errs15){
if(isNumber(data5)){
if(data5 > 65535 || isNaN(data5)){
vErrors = noted(vErrors, instancePath+path248 + i0+path81 + i1, 45);
errors++;
}
else {
if(data5 < 1 || isNaN(data5)){
vErrors = noted(vErrors, instancePath+path248 + i0+path81 + i1, 5);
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
if(!pattern135.test(data5)){
vErrors = noted(vErrors, instancePath+path248 + i0+path81 + i1, 135);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path248 + i0+path81 + i1, 1);
errors++;
}
}
var _valid0 = _errs17 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
vErrors = noted(vErrors, instancePath+path248 + i0+path81 + i1, 10);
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
return refuse(validate42, instancePath+path248 + i0+path80, 14);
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
return refuse(validate42, instancePath+path248 + i0+path250, 30);
}
else {
if(data6.length < 1){
return refuse(validate42, instancePath+path248 + i0+path250, 43);
}
else {
var valid5 = true;
const len2 = data6.length;
for(let i2=0; i2<len2; i2++){
let data7 = data6[i2];
const _errs21 = errors;
if(true){
if(isString(data7)){
if(!pattern136.test(data7)){
return refuse(validate42, instancePath+path248 + i0+path251 + i2, 136);
}
}
else {
return refuse(validate42, instancePath+path248 + i0+path251 + i2, 1);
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
return refuse(validate42, instancePath+path248 + i0+path250, 14);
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
return refuse(validate42, instancePath+path248 + i0+path252, 1);
}
if(!(((data8 === "accept") || (data8 === "drop")) || (data8 === "reject"))){
return refuse(validate42, instancePath+path248 + i0+path252, 41);
}
var valid2 = _errs23 === errors;
if(valid2){
if(data2.comment !== undefined){
let data9 = data2.comment;
const _errs25 = errors;
if(true){
if(isString(data9)){
if(!pattern137.test(data9)){
return refuse(validate42, instancePath+path248 + i0+path242, 137);
}
else {
if(isLonger(data9, 100)){
return refuse(validate42, instancePath+path248 + i0+path242, 73);
}
}
}
else {
return refuse(validate42, instancePath+path248 + i0+path242, 1);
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
return refuse(validate42, instancePath+path248 + i0, 18);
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
return refuse(validate42, instancePath+path247, 14);
}
}
var valid0 = _errs4 === errors;
if(valid0){
let data10 = data.egress;
const _errs27 = errors;
if(true){
if(isArray(data10)){
if(data10.length > 1000){
return refuse(validate42, instancePath+path253, 30);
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
return refuse(validate42, instancePath+path254 + i3, 0);
break;
}
}
if(_errs31 === errors){
let data12 = data11.protocol;
const _errs32 = errors;
if(!isString(data12)){
return refuse(validate42, instancePath+path254 + i3+path249, 1);
}
if(!(((data12 === "tcp") || (data12 === "udp")) || (data12 === "any"))){
return refuse(validate42, instancePath+path254 + i3+path249, 41);
}
var valid7 = _errs32 === errors;
if(valid7){
if(data11.ports !== undefined){
let data13 = data11.ports;
const _errs34 = errors;
if(true){
if(isArray(data13)){
if(data13.length > 100){
return refuse(validate42, instancePath+path254 + i3+path80, 37);
}
else {
if(data13.length < 1){
return refuse(validate42, instancePath+path254 + i3+path80, 43);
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
vErrors = noted(vErrors, instancePath+path254 + i3+path81 + i4, 3);
errors++;
}
if(errors === _errs38){
if(isNumber(data14)){
if(data14 > 65535 || isNaN(data14)){
vErrors = noted(vErrors, instancePath+path254 + i3+path81 + i4, 45);
errors++;
}
else {
if(data14 < 1 || isNaN(data14)){
vErrors = noted(vErrors, instancePath+path254 + i3+path81 + i4, 5);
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
if(!pattern135.test(data14)){
vErrors = noted(vErrors, instancePath+path254 + i3+path81 + i4, 135);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path254 + i3+path81 + i4, 1);
errors++;
}
}
var _valid1 = _errs40 === errors;
valid9 = valid9 || _valid1;
if(!valid9){
vErrors = noted(vErrors, instancePath+path254 + i3+path81 + i4, 10);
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
return refuse(validate42, instancePath+path254 + i3+path80, 14);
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
return refuse(validate42, instancePath+path254 + i3+path250, 30);
}
else {
if(data15.length < 1){
return refuse(validate42, instancePath+path254 + i3+path250, 43);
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
if(!pattern136.test(data16)){
vErrors = noted(vErrors, instancePath+path254 + i3+path251 + i5, 136);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path254 + i3+path251 + i5, 1);
errors++;
}
}
var _valid2 = _errs46 === errors;
valid11 = valid11 || _valid2;
const _errs48 = errors;
if(!isString(data16)){
vErrors = noted(vErrors, instancePath+path254 + i3+path251 + i5, 1);
errors++;
}
if("self" !== data16){
vErrors = noted(vErrors, instancePath+path254 + i3+path251 + i5, 2);
errors++;
}
var _valid2 = _errs48 === errors;
valid11 = valid11 || _valid2;
if(!valid11){
vErrors = noted(vErrors, instancePath+path254 + i3+path251 + i5, 10);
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
return refuse(validate42, instancePath+path254 + i3+path250, 14);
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
return refuse(validate42, instancePath+path254 + i3+path252, 1);
}
if(!(((data17 === "accept") || (data17 === "drop")) || (data17 === "reject"))){
return refuse(validate42, instancePath+path254 + i3+path252, 41);
}
var valid7 = _errs50 === errors;
if(valid7){
if(data11.comment !== undefined){
let data18 = data11.comment;
const _errs52 = errors;
if(true){
if(isString(data18)){
if(!pattern137.test(data18)){
return refuse(validate42, instancePath+path254 + i3+path242, 137);
}
else {
if(isLonger(data18, 100)){
return refuse(validate42, instancePath+path254 + i3+path242, 73);
}
}
}
else {
return refuse(validate42, instancePath+path254 + i3+path242, 1);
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
if(!pattern62.test(data19)){
return refuse(validate42, instancePath+path254 + i3+path175, 87);
}
}
else {
return refuse(validate42, instancePath+path254 + i3+path175, 1);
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
return refuse(validate42, instancePath+path254 + i3, 18);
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
return refuse(validate42, instancePath+path253, 14);
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data20 = data.ingressPolicy;
const _errs56 = errors;
if(!isString(data20)){
return refuse(validate42, instancePath+path255, 1);
}
if(!((data20 === "accept") || (data20 === "drop"))){
return refuse(validate42, instancePath+path255, 41);
}
var valid0 = _errs56 === errors;
if(valid0){
if(data.publishedPorts !== undefined){
let data21 = data.publishedPorts;
const _errs58 = errors;
if(!isString(data21)){
return refuse(validate42, instancePath+path256, 1);
}
if(!((data21 === "filter") || (data21 === "open"))){
return refuse(validate42, instancePath+path256, 41);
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
return refuse(validate42, instancePath+path257, 1);
}
if(!((data22 === "accept") || (data22 === "drop"))){
return refuse(validate42, instancePath+path257, 41);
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
return refuse(validate42, instancePath+path258, 3);
}
if(errors === _errs64){
if(isNumber(data24)){
if(data24 > 600000 || isNaN(data24)){
return refuse(validate42, instancePath+path258, 15);
}
else {
if(data24 < 10000 || isNaN(data24)){
return refuse(validate42, instancePath+path258, 138);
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
const pattern143 = new RegExp("^[^-\\s][^\\n\\r\\0]*$", "u");
const pattern144 = new RegExp("^[\\w][\\w.+/@-]*$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate43, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate43, instancePath+path71, 34);
}
}
}
else {
return refuse(validate43, instancePath+path71, 1);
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
if(!pattern143.test(data1)){
return refuse(validate43, instancePath+path259, 139);
}
else {
if(isLonger(data1, 2048)){
return refuse(validate43, instancePath+path259, 49);
}
}
}
else {
return refuse(validate43, instancePath+path259, 1);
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
if(!pattern144.test(data2)){
return refuse(validate43, instancePath+path260, 140);
}
else {
if(isLonger(data2, 255)){
return refuse(validate43, instancePath+path260, 44);
}
}
}
else {
return refuse(validate43, instancePath+path260, 1);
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
return refuse(validate43, instancePath+path261, 3);
}
if(errors === _errs10){
if(isNumber(data4)){
if(data4 > 9007199254740991 || isNaN(data4)){
return refuse(validate43, instancePath+path261, 4);
}
else {
if(data4 < 1 || isNaN(data4)){
return refuse(validate43, instancePath+path261, 5);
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
if(!pattern62.test(data5)){
return refuse(validate43, instancePath+path175, 87);
}
}
else {
return refuse(validate43, instancePath+path175, 1);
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
if(!pattern79.test(key1)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid1 = _errs16 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path200, 65);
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
return refuse(validate43, instancePath+path201 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate43, instancePath+path201 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate43, instancePath+path200, 18);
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
const pattern147 = new RegExp("^[A-Za-z_][A-Za-z0-9_.-]*\\$?$", "u");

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
if(!pattern147.test(data0)){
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
return refuse(validate44, instancePath+path262, 3);
}
if(true){
if(isNumber(data1)){
if(data1 > 4294967294 || isNaN(data1)){
return refuse(validate44, instancePath+path262, 143);
}
else {
if(data1 < 0 || isNaN(data1)){
return refuse(validate44, instancePath+path262, 7);
}
}
}
}
}
else {
}
if(true){
if(typeof data.system !== "boolean"){
return refuse(validate44, instancePath+path263, 28);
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
if(!pattern45.test(data0)){
return refuse(validate45, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate45, instancePath+path71, 34);
}
}
}
else {
return refuse(validate45, instancePath+path71, 1);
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
return refuse(validate45, instancePath+path264, 52);
}
else {
if(data2.length < 1){
return refuse(validate45, instancePath+path264, 43);
}
else {
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
if(true){
if(isString(data3)){
if(isLonger(data3, 65536)){
return refuse(validate45, instancePath+path265 + i0, 27);
}
}
else {
return refuse(validate45, instancePath+path265 + i0, 1);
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
return refuse(validate45, instancePath+path264, 14);
}
}
}
else {
}
if(true){
let data4 = data.owner;
if(true){
if(isString(data4)){
if(!pattern62.test(data4)){
return refuse(validate45, instancePath+path165, 87);
}
}
else {
return refuse(validate45, instancePath+path165, 1);
}
}
if(true){
let data5 = data.group;
if(true){
if(isString(data5)){
if(!pattern62.test(data5)){
return refuse(validate45, instancePath+path78, 87);
}
}
else {
return refuse(validate45, instancePath+path78, 1);
}
}
if(true){
let data6 = data.mode;
if(!(isInteger(data6))){
return refuse(validate45, instancePath+path160, 3);
}
if(true){
if(isNumber(data6)){
if(data6 > 4095 || isNaN(data6)){
return refuse(validate45, instancePath+path160, 84);
}
else {
if(data6 < 0 || isNaN(data6)){
return refuse(validate45, instancePath+path160, 7);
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
return refuse(validate45, instancePath+path243, 52);
}
else {
if(data7.length < 1){
return refuse(validate45, instancePath+path243, 43);
}
else {
const len1 = data7.length;
for(let i1=0; i1<len1; i1++){
let data8 = data7[i1];
if(true){
if(isString(data8)){
if(isLonger(data8, 65536)){
return refuse(validate45, instancePath+path244 + i1, 27);
}
}
else {
return refuse(validate45, instancePath+path244 + i1, 1);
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
return refuse(validate45, instancePath+path243, 14);
}
}
}
else {
}
if(true){
let data9 = data.undoAfterMs;
if(!(isInteger(data9))){
return refuse(validate45, instancePath+path258, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 600000 || isNaN(data9)){
return refuse(validate45, instancePath+path258, 15);
}
else {
if(data9 < 10000 || isNaN(data9)){
return refuse(validate45, instancePath+path258, 138);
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
const pattern151 = new RegExp("^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*$", "u");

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
if(!pattern151.test(data0)){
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
const pattern152 = new RegExp("^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$", "u");
const pattern153 = new RegExp("^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$", "u");
const pattern154 = new RegExp("^((([0-9a-fA-F]{1,4}:){6}|:(:[0-9a-fA-F]{1,4}){0,5}:|([0-9a-fA-F]{1,4}:){1,5}:|([0-9a-fA-F]{1,4}:){1,4}:[0-9a-fA-F]{1,4}:|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,2}:|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,3}:|[0-9a-fA-F]{1,4}:(:[0-9a-fA-F]{1,4}){1,4}:)([0-9a-fA-F]{1,4}:[0-9a-fA-F]{1,4}|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\\.){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|::([0-9a-fA-F]{1,4})?)$", "u");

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
if(!pattern152.test(data0)){
return refuse(validate47, instancePath+path22, 145);
}
else {
if(isLonger(data0, 253)){
return refuse(validate47, instancePath+path22, 54);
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
if(!pattern153.test(data1)){
vErrors = noted(vErrors, instancePath+path266, 146);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path266, 1);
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
if(!pattern154.test(data1)){
vErrors = noted(vErrors, instancePath+path266, 147);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path266, 1);
errors++;
}
}
}
var _valid1 = _errs10 === errors;
valid2 = valid2 || _valid1;
if(!valid2){
vErrors = noted(vErrors, instancePath+path266, 10);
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
vErrors = noted(vErrors, instancePath+path266, 38);
errors++;
}
else {
if(data1.length < 1){
vErrors = noted(vErrors, instancePath+path266, 43);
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
if(!pattern153.test(data2)){
vErrors = noted(vErrors, instancePath+path267 + i0, 146);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path267 + i0, 1);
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
if(!pattern154.test(data2)){
vErrors = noted(vErrors, instancePath+path267 + i0, 147);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path267 + i0, 1);
errors++;
}
}
}
var _valid2 = _errs18 === errors;
valid4 = valid4 || _valid2;
if(!valid4){
vErrors = noted(vErrors, instancePath+path267 + i0, 10);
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
vErrors = noted(vErrors, instancePath+path266, 14);
errors++;
}
}
var _valid0 = _errs12 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+path266, 10);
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
return refuse(validate47, instancePath+path268, 78);
}
else {
var valid5 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs22 = errors;
if(true){
if(isString(data4)){
if(!pattern152.test(data4)){
return refuse(validate47, instancePath+path269 + i1, 145);
}
else {
if(isLonger(data4, 253)){
return refuse(validate47, instancePath+path269 + i1, 54);
}
}
}
else {
return refuse(validate47, instancePath+path269 + i1, 1);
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
return refuse(validate47, instancePath+path268, 14);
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
return refuse(validate48, instancePath+path270, 1);
}
if(!(((data0 === "always") || (data0 === "madvise")) || (data0 === "never"))){
return refuse(validate48, instancePath+path270, 41);
}
}
else {
}
if(true){
if(data.defrag !== undefined){
let data1 = data.defrag;
if(!isString(data1)){
return refuse(validate48, instancePath+path271, 1);
}
if(!(((((data1 === "always") || (data1 === "defer")) || (data1 === "defer+madvise")) || (data1 === "madvise")) || (data1 === "never"))){
return refuse(validate48, instancePath+path271, 41);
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
const pattern158 = new RegExp("^[A-Za-z0-9_-]{1,64}$", "u");
const pattern160 = new RegExp("^[^\\s\"#\\\\]+$", "u");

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
if(!pattern158.test(data0)){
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
if(!pattern158.test(key1)){
vErrors = noted(vErrors, instancePath+path176, 148);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path176, 1);
errors++;
}
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path176, 65);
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
if(!pattern160.test(data2)){
return refuse(validate49, instancePath+path213 + key2.replace(/[~/]/g, escaped), 149);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate49, instancePath+path213 + key2.replace(/[~/]/g, escaped), 40);
}
}
}
else {
return refuse(validate49, instancePath+path213 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate49, instancePath+path176, 18);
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
const pattern161 = new RegExp("^([@%]?[A-Za-z_][A-Za-z0-9_.-]*\\$?|[@%]?\\d+(:\\d*)?|[@%]?:\\d+|\\*|%)$", "u");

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
if(!pattern161.test(data0)){
return refuse(validate50, instancePath+path272, 150);
}
else {
if(isLonger(data0, 100)){
return refuse(validate50, instancePath+path272, 73);
}
}
}
else {
return refuse(validate50, instancePath+path272, 1);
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
vErrors = noted(vErrors, instancePath+path273, 1);
errors++;
}
if(!(((((((((((((((((((key1 === "core") || (key1 === "data")) || (key1 === "fsize")) || (key1 === "memlock")) || (key1 === "nofile")) || (key1 === "rss")) || (key1 === "stack")) || (key1 === "cpu")) || (key1 === "nproc")) || (key1 === "as")) || (key1 === "maxlogins")) || (key1 === "maxsyslogins")) || (key1 === "nonewprivs")) || (key1 === "priority")) || (key1 === "locks")) || (key1 === "sigpending")) || (key1 === "msgqueue")) || (key1 === "nice")) || (key1 === "rtprio"))){
vErrors = noted(vErrors, instancePath+path273, 41);
errors++;
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path273, 65);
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
vErrors = noted(vErrors, instancePath+path274 + key2.replace(/[~/]/g, escaped), 3);
errors++;
}
if(errors === _errs11){
if(isNumber(data2)){
if(data2 > 9007199254740991 || isNaN(data2)){
vErrors = noted(vErrors, instancePath+path274 + key2.replace(/[~/]/g, escaped), 4);
errors++;
}
else {
if(data2 < -20 || isNaN(data2)){
vErrors = noted(vErrors, instancePath+path274 + key2.replace(/[~/]/g, escaped), 151);
errors++;
}
}
}
}
var _valid0 = _errs11 === errors;
valid3 = valid3 || _valid0;
const _errs13 = errors;
if(!isString(data2)){
vErrors = noted(vErrors, instancePath+path274 + key2.replace(/[~/]/g, escaped), 1);
errors++;
}
if("unlimited" !== data2){
vErrors = noted(vErrors, instancePath+path274 + key2.replace(/[~/]/g, escaped), 2);
errors++;
}
var _valid0 = _errs13 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
vErrors = noted(vErrors, instancePath+path274 + key2.replace(/[~/]/g, escaped), 10);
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
return refuse(validate50, instancePath+path273, 18);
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
vErrors = noted(vErrors, instancePath+path275, 1);
errors++;
}
if(!(((((((((((((((((((key3 === "core") || (key3 === "data")) || (key3 === "fsize")) || (key3 === "memlock")) || (key3 === "nofile")) || (key3 === "rss")) || (key3 === "stack")) || (key3 === "cpu")) || (key3 === "nproc")) || (key3 === "as")) || (key3 === "maxlogins")) || (key3 === "maxsyslogins")) || (key3 === "nonewprivs")) || (key3 === "priority")) || (key3 === "locks")) || (key3 === "sigpending")) || (key3 === "msgqueue")) || (key3 === "nice")) || (key3 === "rtprio"))){
vErrors = noted(vErrors, instancePath+path275, 41);
errors++;
}
var valid4 = _errs17 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path275, 65);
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
vErrors = noted(vErrors, instancePath+path276 + key4.replace(/[~/]/g, escaped), 3);
errors++;
}
if(errors === _errs22){
if(isNumber(data4)){
if(data4 > 9007199254740991 || isNaN(data4)){
vErrors = noted(vErrors, instancePath+path276 + key4.replace(/[~/]/g, escaped), 4);
errors++;
}
else {
if(data4 < -20 || isNaN(data4)){
vErrors = noted(vErrors, instancePath+path276 + key4.replace(/[~/]/g, escaped), 151);
errors++;
}
}
}
}
var _valid1 = _errs22 === errors;
valid6 = valid6 || _valid1;
const _errs24 = errors;
if(!isString(data4)){
vErrors = noted(vErrors, instancePath+path276 + key4.replace(/[~/]/g, escaped), 1);
errors++;
}
if("unlimited" !== data4){
vErrors = noted(vErrors, instancePath+path276 + key4.replace(/[~/]/g, escaped), 2);
errors++;
}
var _valid1 = _errs24 === errors;
valid6 = valid6 || _valid1;
if(!valid6){
vErrors = noted(vErrors, instancePath+path276 + key4.replace(/[~/]/g, escaped), 10);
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
return refuse(validate50, instancePath+path275, 18);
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
if(!pattern45.test(data0)){
return refuse(validate51, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate51, instancePath+path71, 34);
}
}
}
else {
return refuse(validate51, instancePath+path71, 1);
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
return refuse(validate51, instancePath+path277, 152);
}
else {
if(data1.length < 1){
return refuse(validate51, instancePath+path277, 21);
}
}
}
else {
return refuse(validate51, instancePath+path277, 1);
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
vErrors = noted(vErrors, instancePath+path278, 51);
errors++;
}
else {
if(key1.length < 1){
vErrors = noted(vErrors, instancePath+path278, 21);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path278, 1);
errors++;
}
}
var valid1 = _errs6 === errors;
if(!valid1){
vErrors = noted(vErrors, instancePath+path278, 65);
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
return refuse(validate52, instancePath+path279 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate52, instancePath+path279 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate52, instancePath+path278, 18);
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
return refuse(validate52, instancePath+path89, 52);
}
else {
if(data3.length < 1){
return refuse(validate52, instancePath+path89, 43);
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
return refuse(validate52, instancePath+path168 + i0, 27);
}
}
else {
return refuse(validate52, instancePath+path168 + i0, 1);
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
return refuse(validate52, instancePath+path89, 14);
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
return refuse(validate52, instancePath+path280, 31);
}
else {
if(data5.length < 1){
return refuse(validate52, instancePath+path280, 21);
}
}
}
else {
return refuse(validate52, instancePath+path280, 1);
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
if(!pattern62.test(data6)){
return refuse(validate52, instancePath+path175, 87);
}
}
else {
return refuse(validate52, instancePath+path175, 1);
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
if(!pattern79.test(key3)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid4 = _errs21 === errors;
if(!valid4){
vErrors = noted(vErrors, instancePath+path200, 65);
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
return refuse(validate52, instancePath+path201 + key4.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate52, instancePath+path201 + key4.replace(/[~/]/g, escaped), 1);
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
return refuse(validate52, instancePath+path200, 18);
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
const pattern165 = new RegExp("^([a-z]{2,3}_[A-Z]{2}(\\.[A-Za-z0-9-]+)?(@[a-z]+)?|C\\.UTF-8)$", "u");
const pattern166 = new RegExp("^[A-Za-z0-9-]+$", "u");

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
if(!pattern165.test(data0)){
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
if(!pattern166.test(data1)){
return refuse(validate53, instancePath+path281, 155);
}
else {
if(isLonger(data1, 30)){
return refuse(validate53, instancePath+path281, 156);
}
}
}
else {
return refuse(validate53, instancePath+path281, 1);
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
const pattern168 = new RegExp("^\\/[^\\s\"{}\\\\]+$", "u");
const pattern169 = new RegExp("^\\d{1,12}[kMG]?$", "u");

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
if(!pattern102.test(data0)){
return refuse(validate54, instancePath+path22, 113);
}
else {
if(isLonger(data0, 100)){
return refuse(validate54, instancePath+path22, 73);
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
return refuse(validate54, instancePath+path123, 37);
}
else {
if(data1.length < 1){
return refuse(validate54, instancePath+path123, 43);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern168.test(data2)){
return refuse(validate54, instancePath+path282 + i0, 157);
}
}
else {
return refuse(validate54, instancePath+path282 + i0, 1);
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
return refuse(validate54, instancePath+path123, 14);
}
}
}
else {
}
if(true){
let data3 = data.every;
if(!isString(data3)){
return refuse(validate54, instancePath+path283, 1);
}
if(!(((((data3 === "hourly") || (data3 === "daily")) || (data3 === "weekly")) || (data3 === "monthly")) || (data3 === "yearly"))){
return refuse(validate54, instancePath+path283, 41);
}
if(true){
let data4 = data.keep;
if(!(isInteger(data4))){
return refuse(validate54, instancePath+path162, 3);
}
if(true){
if(isNumber(data4)){
if(data4 > 10000 || isNaN(data4)){
return refuse(validate54, instancePath+path162, 158);
}
else {
if(data4 < 0 || isNaN(data4)){
return refuse(validate54, instancePath+path162, 7);
}
}
}
}
if(true){
if(data.size !== undefined){
let data5 = data.size;
if(true){
if(isString(data5)){
if(!pattern169.test(data5)){
return refuse(validate54, instancePath+path99, 159);
}
}
else {
return refuse(validate54, instancePath+path99, 1);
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
return refuse(validate54, instancePath+path284, lacking(missing1));
}
else {
for(const key1 in data8){
if(!(((key1 === "mode") || (key1 === "owner")) || (key1 === "group"))){
return refuse(validate54, instancePath+path284, 0);
break;
}
}
if(true){
if(data8.mode !== undefined){
let data9 = data8.mode;
if(!(isInteger(data9))){
return refuse(validate54, instancePath+path285, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 4095 || isNaN(data9)){
return refuse(validate54, instancePath+path285, 84);
}
else {
if(data9 < 0 || isNaN(data9)){
return refuse(validate54, instancePath+path285, 7);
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
if(!pattern62.test(data10)){
return refuse(validate54, instancePath+path286, 87);
}
}
else {
return refuse(validate54, instancePath+path286, 1);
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
if(!pattern62.test(data11)){
return refuse(validate54, instancePath+path287, 87);
}
}
else {
return refuse(validate54, instancePath+path287, 1);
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
return refuse(validate54, instancePath+path284, 18);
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
return refuse(validate54, instancePath+path288, lacking(missing2));
}
else {
for(const key2 in data12){
if(!((key2 === "user") || (key2 === "group"))){
return refuse(validate54, instancePath+path288, 0);
break;
}
}
if(true){
if(data12.user !== undefined){
let data13 = data12.user;
if(true){
if(isString(data13)){
if(!pattern62.test(data13)){
return refuse(validate54, instancePath+path289, 87);
}
}
else {
return refuse(validate54, instancePath+path289, 1);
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
if(!pattern62.test(data14)){
return refuse(validate54, instancePath+path290, 87);
}
}
else {
return refuse(validate54, instancePath+path290, 1);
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
return refuse(validate54, instancePath+path288, 18);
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
return refuse(validate54, instancePath+path291, 78);
}
else {
const len1 = data15.length;
for(let i1=0; i1<len1; i1++){
let data16 = data15[i1];
if(true){
if(isString(data16)){
if(!pattern104.test(data16)){
return refuse(validate54, instancePath+path292 + i1, 114);
}
else {
if(isLonger(data16, 5000)){
return refuse(validate54, instancePath+path292 + i1, 95);
}
}
}
else {
return refuse(validate54, instancePath+path292 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate54, instancePath+path291, 14);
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
const pattern176 = new RegExp("^[^\\s%]+$", "u");
const pattern177 = new RegExp("^[a-z0-9._-]{1,32}$", "u");
const pattern178 = new RegExp("^[^\\s,%]+$", "u");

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
if(!pattern45.test(data0)){
return refuse(validate55, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate55, instancePath+path71, 34);
}
}
}
else {
return refuse(validate55, instancePath+path71, 1);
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
if(!pattern176.test(data1)){
return refuse(validate55, instancePath+path136, 160);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate55, instancePath+path136, 34);
}
}
}
else {
return refuse(validate55, instancePath+path136, 1);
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
if(!pattern177.test(data2)){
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
return refuse(validate55, instancePath+path176, 42);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(!pattern178.test(data4)){
return refuse(validate55, instancePath+path213 + i0, 162);
}
}
else {
return refuse(validate55, instancePath+path213 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate55, instancePath+path176, 14);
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
const pattern179 = new RegExp("^[^\\n\\r\\t\\0]*$", "u");
const pattern180 = new RegExp("^[a-z0-9_]{1,64}$", "u");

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
if(!pattern179.test(data0)){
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
if(!pattern180.test(data1)){
return refuse(validate56, instancePath+path293, 164);
}
}
else {
return refuse(validate56, instancePath+path293, 1);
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
if(!pattern180.test(data2)){
return refuse(validate56, instancePath+path294, 164);
}
}
else {
return refuse(validate56, instancePath+path294, 1);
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
return refuse(validate56, instancePath+path226, 0);
break;
}
}
if(true){
if(data3.host !== undefined){
let data4 = data3.host;
if(true){
if(isString(data4)){
if(isLonger(data4, 255)){
return refuse(validate56, instancePath+path295, 44);
}
else {
if(data4.length < 1){
return refuse(validate56, instancePath+path295, 21);
}
}
}
else {
return refuse(validate56, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data3.port !== undefined){
let data5 = data3.port;
if(!(isInteger(data5))){
return refuse(validate56, instancePath+path296, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 65535 || isNaN(data5)){
return refuse(validate56, instancePath+path296, 45);
}
else {
if(data5 < 1 || isNaN(data5)){
return refuse(validate56, instancePath+path296, 5);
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
if(!pattern45.test(data6)){
return refuse(validate56, instancePath+path297, 71);
}
else {
if(isLonger(data6, 4096)){
return refuse(validate56, instancePath+path297, 34);
}
}
}
else {
return refuse(validate56, instancePath+path297, 1);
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
return refuse(validate56, instancePath+path226, 18);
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
const pattern184 = new RegExp("^[a-z0-9%_.:/-]{1,255}$", "u");
const pattern187 = new RegExp("^(?!USAGE$|GRANT OPTION$|ALL )[A-Z_]+( [A-Z]+){0,3}$", "u");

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
if(!pattern179.test(data0)){
return refuse(validate57, instancePath+path175, 163);
}
else {
if(isLonger(data0, 80)){
return refuse(validate57, instancePath+path175, 165);
}
else {
if(data0.length < 1){
return refuse(validate57, instancePath+path175, 21);
}
}
}
}
else {
return refuse(validate57, instancePath+path175, 1);
}
}
}
else {
}
if(true){
let data1 = data.from;
if(true){
if(isString(data1)){
if(!pattern184.test(data1)){
return refuse(validate57, instancePath+path186, 166);
}
}
else {
return refuse(validate57, instancePath+path186, 1);
}
}
if(true){
if(data.database !== undefined){
let data2 = data.database;
if(true){
if(isString(data2)){
if(!pattern179.test(data2)){
return refuse(validate57, instancePath+path298, 163);
}
else {
if(isLonger(data2, 64)){
return refuse(validate57, instancePath+path298, 20);
}
else {
if(data2.length < 1){
return refuse(validate57, instancePath+path298, 21);
}
}
}
}
else {
return refuse(validate57, instancePath+path298, 1);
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
if(!pattern179.test(data3)){
return refuse(validate57, instancePath+path299, 163);
}
else {
if(isLonger(data3, 64)){
return refuse(validate57, instancePath+path299, 20);
}
else {
if(data3.length < 1){
return refuse(validate57, instancePath+path299, 21);
}
}
}
}
else {
return refuse(validate57, instancePath+path299, 1);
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
return refuse(validate57, instancePath+path300, 37);
}
else {
if(data4.length < 1){
return refuse(validate57, instancePath+path300, 43);
}
else {
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
if(true){
if(isString(data5)){
if(!pattern187.test(data5)){
return refuse(validate57, instancePath+path301 + i0, 167);
}
}
else {
return refuse(validate57, instancePath+path301 + i0, 1);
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
return refuse(validate57, instancePath+path300, 14);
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
return refuse(validate57, instancePath+path226, 0);
break;
}
}
if(true){
if(data6.host !== undefined){
let data7 = data6.host;
if(true){
if(isString(data7)){
if(isLonger(data7, 255)){
return refuse(validate57, instancePath+path295, 44);
}
else {
if(data7.length < 1){
return refuse(validate57, instancePath+path295, 21);
}
}
}
else {
return refuse(validate57, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data6.port !== undefined){
let data8 = data6.port;
if(!(isInteger(data8))){
return refuse(validate57, instancePath+path296, 3);
}
if(true){
if(isNumber(data8)){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate57, instancePath+path296, 45);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate57, instancePath+path296, 5);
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
if(!pattern45.test(data9)){
return refuse(validate57, instancePath+path297, 71);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate57, instancePath+path297, 34);
}
}
}
else {
return refuse(validate57, instancePath+path297, 1);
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
return refuse(validate57, instancePath+path226, 18);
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
if(!pattern179.test(data0)){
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
if(!pattern184.test(data1)){
return refuse(validate58, instancePath+path186, 166);
}
}
else {
return refuse(validate58, instancePath+path186, 1);
}
}
if(true){
if(data.password !== undefined){
let data2 = data.password;
if(true){
if(isString(data2)){
if(isLonger(data2, 256)){
return refuse(validate58, instancePath+path75, 51);
}
else {
if(data2.length < 1){
return refuse(validate58, instancePath+path75, 21);
}
}
}
else {
return refuse(validate58, instancePath+path75, 1);
}
}
}
else {
}
if(true){
if(data.socket !== undefined){
let data3 = data.socket;
if(typeof data3 !== "boolean"){
return refuse(validate58, instancePath+path302, 28);
}
if(true !== data3){
return refuse(validate58, instancePath+path302, 2);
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
return refuse(validate58, instancePath+path226, 0);
break;
}
}
if(true){
if(data4.host !== undefined){
let data5 = data4.host;
if(true){
if(isString(data5)){
if(isLonger(data5, 255)){
return refuse(validate58, instancePath+path295, 44);
}
else {
if(data5.length < 1){
return refuse(validate58, instancePath+path295, 21);
}
}
}
else {
return refuse(validate58, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data4.port !== undefined){
let data6 = data4.port;
if(!(isInteger(data6))){
return refuse(validate58, instancePath+path296, 3);
}
if(true){
if(isNumber(data6)){
if(data6 > 65535 || isNaN(data6)){
return refuse(validate58, instancePath+path296, 45);
}
else {
if(data6 < 1 || isNaN(data6)){
return refuse(validate58, instancePath+path296, 5);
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
if(!pattern45.test(data7)){
return refuse(validate58, instancePath+path297, 71);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate58, instancePath+path297, 34);
}
}
}
else {
return refuse(validate58, instancePath+path297, 1);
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
return refuse(validate58, instancePath+path226, 18);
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
const pattern192 = new RegExp("^([A-Za-z0-9][\\w+.-]*[\\w+.]|[A-Z])(:[a-z0-9_]+)?$", "u");
const pattern193 = new RegExp("^[A-Za-z0-9._+~^:-]+$", "u");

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
if(!pattern192.test(data0)){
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
if(!pattern193.test(data1)){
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
if(!pattern193.test(data2)){
return refuse(validate59, instancePath+path171, 169);
}
else {
if(isLonger(data2, 200)){
return refuse(validate59, instancePath+path171, 25);
}
}
}
else {
return refuse(validate59, instancePath+path171, 1);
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
return refuse(validate59, instancePath+path32, 28);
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
return refuse(validate59, instancePath+path303, 37);
}
else {
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
let data6 = data5[i0];
if(true){
if(isString(data6)){
if(!pattern192.test(data6)){
return refuse(validate59, instancePath+path304 + i0, 168);
}
else {
if(isLonger(data6, 200)){
return refuse(validate59, instancePath+path304 + i0, 25);
}
}
}
else {
return refuse(validate59, instancePath+path304 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate59, instancePath+path303, 14);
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
return refuse(validate59, instancePath+path103, 28);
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
const pattern196 = new RegExp("^[A-Za-z0-9][\\w+.-]{0,199}$", "u");
const pattern197 = new RegExp("^[A-Za-z0-9][\\w+.-]*$", "u");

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
return refuse(validate60, instancePath+path305, 1);
}
if(!((data0 === "all") || (data0 === "security"))){
return refuse(validate60, instancePath+path305, 41);
}
if(true){
if(data.packages !== undefined){
let data1 = data.packages;
if(true){
if(isArray(data1)){
if(data1.length > 1000){
return refuse(validate60, instancePath+path29, 30);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(!pattern196.test(data2)){
return refuse(validate60, instancePath+path306 + i0, 170);
}
}
else {
return refuse(validate60, instancePath+path306 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate60, instancePath+path29, 14);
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
return refuse(validate60, instancePath+path227, 30);
}
else {
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
if(true){
if(isString(data4)){
if(!pattern197.test(data4)){
return refuse(validate60, instancePath+path228 + i1, 171);
}
else {
if(isLonger(data4, 200)){
return refuse(validate60, instancePath+path228 + i1, 25);
}
}
}
else {
return refuse(validate60, instancePath+path228 + i1, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate60, instancePath+path227, 14);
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
const pattern200 = new RegExp("^[A-Z][A-Z0-9_]{1,20}$", "u");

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
if(!pattern88.test(data0)){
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
if(!pattern88.test(data1)){
return refuse(validate61, instancePath+path165, 106);
}
else {
if(isLonger(data1, 63)){
return refuse(validate61, instancePath+path165, 172);
}
else {
if(data1.length < 1){
return refuse(validate61, instancePath+path165, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path165, 1);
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
if(!pattern200.test(data3)){
return refuse(validate61, instancePath+path229, 173);
}
}
else {
return refuse(validate61, instancePath+path229, 1);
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
if(!pattern88.test(data4)){
return refuse(validate61, instancePath+path307, 106);
}
else {
if(isLonger(data4, 63)){
return refuse(validate61, instancePath+path307, 172);
}
else {
if(data4.length < 1){
return refuse(validate61, instancePath+path307, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path307, 1);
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
return refuse(validate61, instancePath+path226, 0);
break;
}
}
if(true){
if(data5.host !== undefined){
let data6 = data5.host;
if(true){
if(isString(data6)){
if(isLonger(data6, 255)){
return refuse(validate61, instancePath+path295, 44);
}
else {
if(data6.length < 1){
return refuse(validate61, instancePath+path295, 21);
}
}
}
else {
return refuse(validate61, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data5.port !== undefined){
let data7 = data5.port;
if(!(isInteger(data7))){
return refuse(validate61, instancePath+path296, 3);
}
if(true){
if(isNumber(data7)){
if(data7 > 65535 || isNaN(data7)){
return refuse(validate61, instancePath+path296, 45);
}
else {
if(data7 < 1 || isNaN(data7)){
return refuse(validate61, instancePath+path296, 5);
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
if(!pattern88.test(data8)){
return refuse(validate61, instancePath+path308, 106);
}
else {
if(isLonger(data8, 63)){
return refuse(validate61, instancePath+path308, 172);
}
else {
if(data8.length < 1){
return refuse(validate61, instancePath+path308, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path308, 1);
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
if(!pattern45.test(data9)){
return refuse(validate61, instancePath+path309, 71);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate61, instancePath+path309, 34);
}
}
}
else {
return refuse(validate61, instancePath+path309, 1);
}
}
}
else {
}
if(true){
if(data5.sslMode !== undefined){
let data10 = data5.sslMode;
if(!isString(data10)){
return refuse(validate61, instancePath+path310, 1);
}
if(!(((((data10 === "disable") || (data10 === "prefer")) || (data10 === "require")) || (data10 === "verify-ca")) || (data10 === "verify-full"))){
return refuse(validate61, instancePath+path310, 41);
}
}
else {
}
if(true){
if(data5.authority !== undefined){
let data11 = data5.authority;
if(true){
if(isString(data11)){
if(!pattern45.test(data11)){
return refuse(validate61, instancePath+path311, 71);
}
else {
if(isLonger(data11, 4096)){
return refuse(validate61, instancePath+path311, 34);
}
}
}
else {
return refuse(validate61, instancePath+path311, 1);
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
if(!pattern88.test(data12)){
return refuse(validate61, instancePath+path312, 106);
}
else {
if(isLonger(data12, 63)){
return refuse(validate61, instancePath+path312, 172);
}
else {
if(data12.length < 1){
return refuse(validate61, instancePath+path312, 21);
}
}
}
}
else {
return refuse(validate61, instancePath+path312, 1);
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
return refuse(validate61, instancePath+path226, 18);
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
if(!pattern88.test(data0)){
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
if(!pattern88.test(data1)){
return refuse(validate62, instancePath+path298, 106);
}
else {
if(isLonger(data1, 63)){
return refuse(validate62, instancePath+path298, 172);
}
else {
if(data1.length < 1){
return refuse(validate62, instancePath+path298, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path298, 1);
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
if(!pattern88.test(data2)){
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
return refuse(validate62, instancePath+path226, 0);
break;
}
}
if(true){
if(data3.host !== undefined){
let data4 = data3.host;
if(true){
if(isString(data4)){
if(isLonger(data4, 255)){
return refuse(validate62, instancePath+path295, 44);
}
else {
if(data4.length < 1){
return refuse(validate62, instancePath+path295, 21);
}
}
}
else {
return refuse(validate62, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data3.port !== undefined){
let data5 = data3.port;
if(!(isInteger(data5))){
return refuse(validate62, instancePath+path296, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 65535 || isNaN(data5)){
return refuse(validate62, instancePath+path296, 45);
}
else {
if(data5 < 1 || isNaN(data5)){
return refuse(validate62, instancePath+path296, 5);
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
if(!pattern88.test(data6)){
return refuse(validate62, instancePath+path308, 106);
}
else {
if(isLonger(data6, 63)){
return refuse(validate62, instancePath+path308, 172);
}
else {
if(data6.length < 1){
return refuse(validate62, instancePath+path308, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path308, 1);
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
if(!pattern45.test(data7)){
return refuse(validate62, instancePath+path309, 71);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate62, instancePath+path309, 34);
}
}
}
else {
return refuse(validate62, instancePath+path309, 1);
}
}
}
else {
}
if(true){
if(data3.sslMode !== undefined){
let data8 = data3.sslMode;
if(!isString(data8)){
return refuse(validate62, instancePath+path310, 1);
}
if(!(((((data8 === "disable") || (data8 === "prefer")) || (data8 === "require")) || (data8 === "verify-ca")) || (data8 === "verify-full"))){
return refuse(validate62, instancePath+path310, 41);
}
}
else {
}
if(true){
if(data3.authority !== undefined){
let data9 = data3.authority;
if(true){
if(isString(data9)){
if(!pattern45.test(data9)){
return refuse(validate62, instancePath+path311, 71);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate62, instancePath+path311, 34);
}
}
}
else {
return refuse(validate62, instancePath+path311, 1);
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
if(!pattern88.test(data10)){
return refuse(validate62, instancePath+path312, 106);
}
else {
if(isLonger(data10, 63)){
return refuse(validate62, instancePath+path312, 172);
}
else {
if(data10.length < 1){
return refuse(validate62, instancePath+path312, 21);
}
}
}
}
else {
return refuse(validate62, instancePath+path312, 1);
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
return refuse(validate62, instancePath+path226, 18);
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
if(!pattern88.test(data0)){
return refuse(validate63, instancePath+path175, 106);
}
else {
if(isLonger(data0, 63)){
return refuse(validate63, instancePath+path175, 172);
}
else {
if(data0.length < 1){
return refuse(validate63, instancePath+path175, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path175, 1);
}
}
}
else {
}
if(true){
if(data.privilege !== undefined){
let data1 = data.privilege;
if(!isString(data1)){
return refuse(validate63, instancePath+path313, 1);
}
if(!(((((((((((data1 === "CONNECT") || (data1 === "CREATE")) || (data1 === "TEMPORARY")) || (data1 === "USAGE")) || (data1 === "SELECT")) || (data1 === "INSERT")) || (data1 === "UPDATE")) || (data1 === "DELETE")) || (data1 === "TRUNCATE")) || (data1 === "REFERENCES")) || (data1 === "TRIGGER"))){
return refuse(validate63, instancePath+path313, 41);
}
}
else {
}
if(true){
if(data.on !== undefined){
let data2 = data.on;
if(!isString(data2)){
return refuse(validate63, instancePath+path314, 1);
}
if(!((((data2 === "database") || (data2 === "schema")) || (data2 === "tables")) || (data2 === "sequences"))){
return refuse(validate63, instancePath+path314, 41);
}
}
else {
}
if(true){
if(data.database !== undefined){
let data3 = data.database;
if(true){
if(isString(data3)){
if(!pattern88.test(data3)){
return refuse(validate63, instancePath+path298, 106);
}
else {
if(isLonger(data3, 63)){
return refuse(validate63, instancePath+path298, 172);
}
else {
if(data3.length < 1){
return refuse(validate63, instancePath+path298, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path298, 1);
}
}
}
else {
}
if(true){
let data4 = data.schema;
if(true){
if(isString(data4)){
if(!pattern88.test(data4)){
return refuse(validate63, instancePath+path108, 106);
}
else {
if(isLonger(data4, 63)){
return refuse(validate63, instancePath+path108, 172);
}
else {
if(data4.length < 1){
return refuse(validate63, instancePath+path108, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path108, 1);
}
}
if(true){
if(data.role !== undefined){
let data5 = data.role;
if(true){
if(isString(data5)){
if(!pattern88.test(data5)){
return refuse(validate63, instancePath+path315, 106);
}
else {
if(isLonger(data5, 63)){
return refuse(validate63, instancePath+path315, 172);
}
else {
if(data5.length < 1){
return refuse(validate63, instancePath+path315, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path315, 1);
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
return refuse(validate63, instancePath+path226, 0);
break;
}
}
if(true){
if(data6.host !== undefined){
let data7 = data6.host;
if(true){
if(isString(data7)){
if(isLonger(data7, 255)){
return refuse(validate63, instancePath+path295, 44);
}
else {
if(data7.length < 1){
return refuse(validate63, instancePath+path295, 21);
}
}
}
else {
return refuse(validate63, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data6.port !== undefined){
let data8 = data6.port;
if(!(isInteger(data8))){
return refuse(validate63, instancePath+path296, 3);
}
if(true){
if(isNumber(data8)){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate63, instancePath+path296, 45);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate63, instancePath+path296, 5);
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
if(!pattern88.test(data9)){
return refuse(validate63, instancePath+path308, 106);
}
else {
if(isLonger(data9, 63)){
return refuse(validate63, instancePath+path308, 172);
}
else {
if(data9.length < 1){
return refuse(validate63, instancePath+path308, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path308, 1);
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
if(!pattern45.test(data10)){
return refuse(validate63, instancePath+path309, 71);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate63, instancePath+path309, 34);
}
}
}
else {
return refuse(validate63, instancePath+path309, 1);
}
}
}
else {
}
if(true){
if(data6.sslMode !== undefined){
let data11 = data6.sslMode;
if(!isString(data11)){
return refuse(validate63, instancePath+path310, 1);
}
if(!(((((data11 === "disable") || (data11 === "prefer")) || (data11 === "require")) || (data11 === "verify-ca")) || (data11 === "verify-full"))){
return refuse(validate63, instancePath+path310, 41);
}
}
else {
}
if(true){
if(data6.authority !== undefined){
let data12 = data6.authority;
if(true){
if(isString(data12)){
if(!pattern45.test(data12)){
return refuse(validate63, instancePath+path311, 71);
}
else {
if(isLonger(data12, 4096)){
return refuse(validate63, instancePath+path311, 34);
}
}
}
else {
return refuse(validate63, instancePath+path311, 1);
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
if(!pattern88.test(data13)){
return refuse(validate63, instancePath+path312, 106);
}
else {
if(isLonger(data13, 63)){
return refuse(validate63, instancePath+path312, 172);
}
else {
if(data13.length < 1){
return refuse(validate63, instancePath+path312, 21);
}
}
}
}
else {
return refuse(validate63, instancePath+path312, 1);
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
return refuse(validate63, instancePath+path226, 18);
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
if(!pattern88.test(data0)){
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
return refuse(validate64, instancePath+path75, 40);
}
else {
if(data1.length < 1){
return refuse(validate64, instancePath+path75, 21);
}
}
}
else {
return refuse(validate64, instancePath+path75, 1);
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
return refuse(validate64, instancePath+path226, 0);
break;
}
}
if(true){
if(data6.host !== undefined){
let data7 = data6.host;
if(true){
if(isString(data7)){
if(isLonger(data7, 255)){
return refuse(validate64, instancePath+path295, 44);
}
else {
if(data7.length < 1){
return refuse(validate64, instancePath+path295, 21);
}
}
}
else {
return refuse(validate64, instancePath+path295, 1);
}
}
}
else {
}
if(true){
if(data6.port !== undefined){
let data8 = data6.port;
if(!(isInteger(data8))){
return refuse(validate64, instancePath+path296, 3);
}
if(true){
if(isNumber(data8)){
if(data8 > 65535 || isNaN(data8)){
return refuse(validate64, instancePath+path296, 45);
}
else {
if(data8 < 1 || isNaN(data8)){
return refuse(validate64, instancePath+path296, 5);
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
if(!pattern88.test(data9)){
return refuse(validate64, instancePath+path308, 106);
}
else {
if(isLonger(data9, 63)){
return refuse(validate64, instancePath+path308, 172);
}
else {
if(data9.length < 1){
return refuse(validate64, instancePath+path308, 21);
}
}
}
}
else {
return refuse(validate64, instancePath+path308, 1);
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
if(!pattern45.test(data10)){
return refuse(validate64, instancePath+path309, 71);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate64, instancePath+path309, 34);
}
}
}
else {
return refuse(validate64, instancePath+path309, 1);
}
}
}
else {
}
if(true){
if(data6.sslMode !== undefined){
let data11 = data6.sslMode;
if(!isString(data11)){
return refuse(validate64, instancePath+path310, 1);
}
if(!(((((data11 === "disable") || (data11 === "prefer")) || (data11 === "require")) || (data11 === "verify-ca")) || (data11 === "verify-full"))){
return refuse(validate64, instancePath+path310, 41);
}
}
else {
}
if(true){
if(data6.authority !== undefined){
let data12 = data6.authority;
if(true){
if(isString(data12)){
if(!pattern45.test(data12)){
return refuse(validate64, instancePath+path311, 71);
}
else {
if(isLonger(data12, 4096)){
return refuse(validate64, instancePath+path311, 34);
}
}
}
else {
return refuse(validate64, instancePath+path311, 1);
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
if(!pattern88.test(data13)){
return refuse(validate64, instancePath+path312, 106);
}
else {
if(isLonger(data13, 63)){
return refuse(validate64, instancePath+path312, 172);
}
else {
if(data13.length < 1){
return refuse(validate64, instancePath+path312, 21);
}
}
}
}
else {
return refuse(validate64, instancePath+path312, 1);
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
return refuse(validate64, instancePath+path226, 18);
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
if(!pattern45.test(data0)){
return refuse(validate65, instancePath+path71, 71);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate65, instancePath+path71, 34);
}
}
}
else {
return refuse(validate65, instancePath+path71, 1);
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
return refuse(validate65, instancePath+path29, 23);
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(true){
if(isString(data2)){
if(!pattern143.test(data2)){
return refuse(validate65, instancePath+path306 + i0, 139);
}
else {
if(isLonger(data2, 1024)){
return refuse(validate65, instancePath+path306 + i0, 40);
}
}
}
else {
return refuse(validate65, instancePath+path306 + i0, 1);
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
return refuse(validate65, instancePath+path29, 14);
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.requirements !== undefined){
let data3 = data.requirements;
const _errs8 = errors;
if(true){
if(isString(data3)){
if(!pattern45.test(data3)){
return refuse(validate65, instancePath+path316, 71);
}
else {
if(isLonger(data3, 4096)){
return refuse(validate65, instancePath+path316, 34);
}
}
}
else {
return refuse(validate65, instancePath+path316, 1);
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
if(!pattern45.test(data4)){
return refuse(validate65, instancePath+path317, 71);
}
else {
if(isLonger(data4, 4096)){
return refuse(validate65, instancePath+path317, 34);
}
}
}
else {
return refuse(validate65, instancePath+path317, 1);
}
}
var valid0 = _errs10 === errors;
if(valid0){
if(data.user !== undefined){
let data5 = data.user;
const _errs12 = errors;
if(true){
if(isString(data5)){
if(!pattern62.test(data5)){
return refuse(validate65, instancePath+path175, 87);
}
}
else {
return refuse(validate65, instancePath+path175, 1);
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
if(!pattern79.test(key1)){
vErrors = noted(vErrors, instancePath+path200, 102);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path200, 1);
errors++;
}
}
var valid2 = _errs16 === errors;
if(!valid2){
vErrors = noted(vErrors, instancePath+path200, 65);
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
return refuse(validate65, instancePath+path201 + key2.replace(/[~/]/g, escaped), 27);
}
}
else {
return refuse(validate65, instancePath+path201 + key2.replace(/[~/]/g, escaped), 1);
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
return refuse(validate65, instancePath+path200, 18);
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
const pattern232 = new RegExp("^[A-Za-z0-9][\\w .:+-]*$", "u");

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
if(!pattern232.test(data0)){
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
return refuse(validate66, instancePath+path318, 1);
}
if(!((data1 === "required") || (data1 === "once"))){
return refuse(validate66, instancePath+path318, 41);
}
if(true){
if(data.path !== undefined){
let data2 = data.path;
if(true){
if(isString(data2)){
if(!pattern45.test(data2)){
return refuse(validate66, instancePath+path71, 71);
}
else {
if(isLonger(data2, 4096)){
return refuse(validate66, instancePath+path71, 34);
}
}
}
else {
return refuse(validate66, instancePath+path71, 1);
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
return refuse(validate66, instancePath+path89, 52);
}
else {
if(data3.length < 1){
return refuse(validate66, instancePath+path89, 43);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(isLonger(data4, 65536)){
return refuse(validate66, instancePath+path168 + i0, 27);
}
}
else {
return refuse(validate66, instancePath+path168 + i0, 1);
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
return refuse(validate66, instancePath+path89, 14);
}
}
}
else {
}
if(true){
let data5 = data.quietWithinMs;
if(!(isInteger(data5))){
return refuse(validate66, instancePath+path319, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 86400000 || isNaN(data5)){
return refuse(validate66, instancePath+path319, 58);
}
else {
if(data5 < 0 || isNaN(data5)){
return refuse(validate66, instancePath+path319, 7);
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
const pattern234 = new RegExp("^[A-Za-z]\\w{0,127}$", "u");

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
if(!pattern234.test(data0)){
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
return refuse(validate67, instancePath+path314, 28);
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
const pattern235 = new RegExp("^(\\/(?!\\.\\.?(\\/|$))[\\w.+@-]+)+$", "u");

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
if(!pattern235.test(data0)){
return refuse(validate68, instancePath+path71, 176);
}
else {
if(isLonger(data0, 1024)){
return refuse(validate68, instancePath+path71, 40);
}
}
}
else {
return refuse(validate68, instancePath+path71, 1);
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
if(!pattern234.test(data1)){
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
const pattern237 = new RegExp("^[1-9]\\d{0,4}(-[1-9]\\d{0,4})?\\/(tcp|udp)$", "u");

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
if(!pattern237.test(data0)){
return refuse(validate69, instancePath+path66, 177);
}
}
else {
return refuse(validate69, instancePath+path66, 1);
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
if(!pattern234.test(data1)){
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
if(!pattern101.test(data0)){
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
return refuse(validate70, instancePath+path270, 28);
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
if(!pattern75.test(data5)){
return refuse(validate70, instancePath+path320 + i0, 100);
}
else {
if(isLonger(data5, 4200)){
return refuse(validate70, instancePath+path320 + i0, 69);
}
}
}
else {
return refuse(validate70, instancePath+path320 + i0, 1);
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
if(!pattern75.test(data7)){
return refuse(validate70, instancePath+path321 + i1, 100);
}
else {
if(isLonger(data7, 4200)){
return refuse(validate70, instancePath+path321 + i1, 69);
}
}
}
else {
return refuse(validate70, instancePath+path321 + i1, 1);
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
return refuse(validate70, instancePath+path322, 42);
}
else {
if(data8.length < 1){
return refuse(validate70, instancePath+path322, 43);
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
return refuse(validate70, instancePath+path323 + i2, 34);
}
else {
if(data9.length < 1){
return refuse(validate70, instancePath+path323 + i2, 21);
}
}
}
else {
return refuse(validate70, instancePath+path323 + i2, 1);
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
return refuse(validate70, instancePath+path322, 14);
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
return refuse(validate70, instancePath+path324, 1);
}
if(!((data10 === "now") || (data10 === "later"))){
return refuse(validate70, instancePath+path324, 41);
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
vErrors = noted(vErrors, instancePath+path325, 28);
errors++;
}
var _valid0 = _errs26 === errors;
valid4 = valid4 || _valid0;
const _errs28 = errors;
if(true){
if(isTable(data11)){
let missing1;
if((data11.unlessChanged === undefined) && (missing1 = "unlessChanged")){
vErrors = noted(vErrors, instancePath+path325, lacking(missing1));
errors++;
}
else {
const _errs30 = errors;
for(const key1 in data11){
if(!(key1 === "unlessChanged")){
vErrors = noted(vErrors, instancePath+path325, 0);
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
vErrors = noted(vErrors, instancePath+path326, 30);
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
vErrors = noted(vErrors, instancePath+path327 + i3, 34);
errors++;
}
}
else {
vErrors = noted(vErrors, instancePath+path327 + i3, 1);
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
vErrors = noted(vErrors, instancePath+path326, 14);
errors++;
}
}
}
}
}
}
else {
vErrors = noted(vErrors, instancePath+path325, 18);
errors++;
}
}
var _valid0 = _errs28 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
vErrors = noted(vErrors, instancePath+path325, 10);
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
return refuse(validate70, instancePath+path202, 52);
}
else {
var valid7 = true;
const len4 = data14.length;
for(let i4=0; i4<len4; i4++){
let data15 = data14[i4];
const _errs37 = errors;
if(true){
if(isString(data15)){
if(!pattern80.test(data15)){
return refuse(validate70, instancePath+path203 + i4, 103);
}
else {
if(isLonger(data15, 300)){
return refuse(validate70, instancePath+path203 + i4, 13);
}
}
}
else {
return refuse(validate70, instancePath+path203 + i4, 1);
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
return refuse(validate70, instancePath+path202, 14);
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
if(!pattern102.test(data0)){
return refuse(validate71, instancePath+path22, 113);
}
else {
if(isLonger(data0, 100)){
return refuse(validate71, instancePath+path22, 73);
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
vErrors = noted(vErrors, instancePath+path71, 1);
errors++;
}
if("all" !== data0){
vErrors = noted(vErrors, instancePath+path71, 2);
errors++;
}
var _valid0 = _errs4 === errors;
valid1 = valid1 || _valid0;
const _errs6 = errors;
if(true){
if(isString(data0)){
if(!pattern45.test(data0)){
vErrors = noted(vErrors, instancePath+path71, 71);
errors++;
}
else {
if(isLonger(data0, 4096)){
vErrors = noted(vErrors, instancePath+path71, 34);
errors++;
}
}
}
else {
vErrors = noted(vErrors, instancePath+path71, 1);
errors++;
}
}
var _valid0 = _errs6 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
vErrors = noted(vErrors, instancePath+path71, 10);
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
return refuse(validate72, instancePath+path314, 28);
}
var valid0 = _errs8 === errors;
if(valid0){
if(data.sizeMiB !== undefined){
let data2 = data.sizeMiB;
const _errs10 = errors;
if(!(isInteger(data2))){
return refuse(validate72, instancePath+path328, 3);
}
if(errors === _errs10){
if(isNumber(data2)){
if(data2 > 1048576 || isNaN(data2)){
return refuse(validate72, instancePath+path328, 178);
}
else {
if(data2 < 1 || isNaN(data2)){
return refuse(validate72, instancePath+path328, 5);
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
return refuse(validate72, instancePath+path222, 3);
}
if(errors === _errs12){
if(isNumber(data3)){
if(data3 > 32767 || isNaN(data3)){
return refuse(validate72, instancePath+path222, 179);
}
else {
if(data3 < 0 || isNaN(data3)){
return refuse(validate72, instancePath+path222, 7);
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
const pattern245 = new RegExp("^[A-Za-z0-9_-]+([./][A-Za-z0-9_:.-]+)+$", "u");
const pattern246 = new RegExp("^[^\\n\\r]*\\S[^\\n\\r]*$", "u");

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
if(!pattern245.test(data0)){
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
if(!pattern246.test(data1)){
return refuse(validate73, instancePath+path329, 181);
}
else {
if(isLonger(data1, 4096)){
return refuse(validate73, instancePath+path329, 34);
}
else {
if(data1.length < 1){
return refuse(validate73, instancePath+path329, 21);
}
}
}
}
else {
return refuse(validate73, instancePath+path329, 1);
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
const pattern247 = new RegExp("^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$", "u");
const pattern248 = new RegExp("^[^\\n\\r%]+$", "u");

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
if(!pattern247.test(data0)){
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
return refuse(validate74, instancePath+path76, 52);
}
else {
if(data1.length < 1){
return refuse(validate74, instancePath+path76, 43);
}
else {
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
if(true){
if(isString(data2)){
if(isLonger(data2, 65536)){
return refuse(validate74, instancePath+path77 + i0, 27);
}
}
else {
return refuse(validate74, instancePath+path77 + i0, 1);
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
return refuse(validate74, instancePath+path76, 14);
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
if(!pattern248.test(data3)){
return refuse(validate74, instancePath+path330, 183);
}
else {
if(isLonger(data3, 200)){
return refuse(validate74, instancePath+path330, 25);
}
else {
if(data3.length < 1){
return refuse(validate74, instancePath+path330, 21);
}
}
}
}
else {
return refuse(validate74, instancePath+path330, 1);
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
if(!pattern62.test(data6)){
return refuse(validate74, instancePath+path175, 87);
}
}
else {
return refuse(validate74, instancePath+path175, 1);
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
if(!pattern45.test(data7)){
return refuse(validate74, instancePath+path199, 71);
}
else {
if(isLonger(data7, 4096)){
return refuse(validate74, instancePath+path199, 34);
}
}
}
else {
return refuse(validate74, instancePath+path199, 1);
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
if(!pattern45.test(data8)){
return refuse(validate74, instancePath+path331, 71);
}
else {
if(isLonger(data8, 4096)){
return refuse(validate74, instancePath+path331, 34);
}
}
}
else {
return refuse(validate74, instancePath+path331, 1);
}
}
}
else {
}
if(true){
let data9 = data.timeoutMs;
if(!(isInteger(data9))){
return refuse(validate74, instancePath+path67, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 2678400000 || isNaN(data9)){
return refuse(validate74, instancePath+path67, 184);
}
else {
if(data9 < 1000 || isNaN(data9)){
return refuse(validate74, instancePath+path67, 16);
}
}
}
}
if(true){
if(data.mutex !== undefined){
let data10 = data.mutex;
if(true){
if(isString(data10)){
if(!pattern247.test(data10)){
return refuse(validate74, instancePath+path332, 182);
}
}
else {
return refuse(validate74, instancePath+path332, 1);
}
}
}
else {
}
if(true){
let data11 = data.mutexWaitMs;
if(!(isInteger(data11))){
return refuse(validate74, instancePath+path333, 3);
}
if(true){
if(isNumber(data11)){
if(data11 > 2678400000 || isNaN(data11)){
return refuse(validate74, instancePath+path333, 184);
}
else {
if(data11 < 0 || isNaN(data11)){
return refuse(validate74, instancePath+path333, 7);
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
const pattern253 = new RegExp("^[A-Za-z0-9_+-]+(\\/[A-Za-z0-9_+-]+)*$", "u");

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
if(!pattern253.test(data0)){
return refuse(validate75, instancePath+path334, 185);
}
else {
if(isLonger(data0, 100)){
return refuse(validate75, instancePath+path334, 73);
}
}
}
else {
return refuse(validate75, instancePath+path334, 1);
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
const pattern254 = new RegExp("^[A-Za-z0-9:_.\\\\@-]+\\.(service|socket|mount|automount|swap|target|path|timer|slice)$", "u");
const pattern255 = new RegExp("^[A-Za-z0-9_.-]+$", "u");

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
if(!pattern254.test(data0)){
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
if(!pattern255.test(data1)){
return refuse(validate76, instancePath+path335, 187);
}
else {
if(isLonger(data1, 200)){
return refuse(validate76, instancePath+path335, 25);
}
}
}
else {
return refuse(validate76, instancePath+path335, 1);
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
const pattern256 = new RegExp("^(package|repository|file|unit|cron|sudo|sysctl|program|user|group|key|listener|container|mount|drift) .+$", "u");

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
if(!pattern256.test(data0)){
return refuse(validate77, instancePath+path336, 188);
}
else {
if(isLonger(data0, 4096)){
return refuse(validate77, instancePath+path336, 34);
}
}
}
else {
return refuse(validate77, instancePath+path336, 1);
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
return refuse(validate77, instancePath+path337, 115);
}
else {
if(data1.length < 1){
return refuse(validate77, instancePath+path337, 21);
}
}
}
else {
return refuse(validate77, instancePath+path337, 1);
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
const pattern260 = new RegExp("^[^:\\n\\r]*$", "u");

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
if(!pattern147.test(data0)){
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
return refuse(validate78, instancePath+path338, 3);
}
if(true){
if(isNumber(data1)){
if(data1 > 4294967294 || isNaN(data1)){
return refuse(validate78, instancePath+path338, 143);
}
else {
if(data1 < 0 || isNaN(data1)){
return refuse(validate78, instancePath+path338, 7);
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
if(!pattern147.test(data2)){
return refuse(validate78, instancePath+path78, 141);
}
else {
if(isLonger(data2, 32)){
return refuse(validate78, instancePath+path78, 142);
}
}
}
else {
return refuse(validate78, instancePath+path78, 1);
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
return refuse(validate78, instancePath+path339, 37);
}
else {
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
if(true){
if(isString(data4)){
if(!pattern147.test(data4)){
return refuse(validate78, instancePath+path340 + i0, 141);
}
else {
if(isLonger(data4, 32)){
return refuse(validate78, instancePath+path340 + i0, 142);
}
}
}
else {
return refuse(validate78, instancePath+path340 + i0, 1);
}
}
if(!true){
break;
}
}
}
}
else {
return refuse(validate78, instancePath+path339, 14);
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
return refuse(validate78, instancePath+path75, 189);
}
}
else {
return refuse(validate78, instancePath+path75, 1);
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
if(!pattern260.test(data8)){
return refuse(validate78, instancePath+path242, 190);
}
else {
if(isLonger(data8, 200)){
return refuse(validate78, instancePath+path242, 25);
}
else {
if(data8.length < 1){
return refuse(validate78, instancePath+path242, 21);
}
}
}
}
else {
return refuse(validate78, instancePath+path242, 1);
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
if(!pattern45.test(data9)){
return refuse(validate78, instancePath+path341, 71);
}
else {
if(isLonger(data9, 4096)){
return refuse(validate78, instancePath+path341, 34);
}
}
}
else {
return refuse(validate78, instancePath+path341, 1);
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
if(!pattern45.test(data10)){
return refuse(validate78, instancePath+path342, 71);
}
else {
if(isLonger(data10, 4096)){
return refuse(validate78, instancePath+path342, 34);
}
}
}
else {
return refuse(validate78, instancePath+path342, 1);
}
}
}
else {
}
if(true){
if(typeof data.system !== "boolean"){
return refuse(validate78, instancePath+path263, 28);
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
const pattern263 = new RegExp("^[A-Za-z0-9:_.-]{1,253}$", "u");
const pattern264 = new RegExp("^https?:\\/\\/[^\\s]+$", "u");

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
return refuse(validate79, instancePath+path66, 3);
}
if(true){
if(isNumber(data1)){
if(data1 > 65535 || isNaN(data1)){
return refuse(validate79, instancePath+path66, 45);
}
else {
if(data1 < 1 || isNaN(data1)){
return refuse(validate79, instancePath+path66, 5);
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
if(!pattern263.test(data2)){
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
if(!pattern264.test(data3)){
return refuse(validate79, instancePath+path68, 192);
}
else {
if(isLonger(data3, 2048)){
return refuse(validate79, instancePath+path68, 49);
}
}
}
else {
return refuse(validate79, instancePath+path68, 1);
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
return refuse(validate79, instancePath+path343, 75);
}
else {
if(data4.length < 1){
return refuse(validate79, instancePath+path343, 43);
}
else {
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
if(!(isInteger(data5))){
return refuse(validate79, instancePath+path344 + i0, 3);
}
if(true){
if(isNumber(data5)){
if(data5 > 599 || isNaN(data5)){
return refuse(validate79, instancePath+path344 + i0, 193);
}
else {
if(data5 < 100 || isNaN(data5)){
return refuse(validate79, instancePath+path344 + i0, 47);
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
return refuse(validate79, instancePath+path343, 14);
}
}
if(true){
if(data.command !== undefined){
let data6 = data.command;
if(true){
if(isArray(data6)){
if(data6.length > 256){
return refuse(validate79, instancePath+path89, 52);
}
else {
if(data6.length < 1){
return refuse(validate79, instancePath+path89, 43);
}
else {
const len1 = data6.length;
for(let i1=0; i1<len1; i1++){
let data7 = data6[i1];
if(true){
if(isString(data7)){
if(isLonger(data7, 65536)){
return refuse(validate79, instancePath+path168 + i1, 27);
}
}
else {
return refuse(validate79, instancePath+path168 + i1, 1);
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
return refuse(validate79, instancePath+path89, 14);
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
if(!pattern45.test(data8)){
return refuse(validate79, instancePath+path71, 71);
}
else {
if(isLonger(data8, 4096)){
return refuse(validate79, instancePath+path71, 34);
}
}
}
else {
return refuse(validate79, instancePath+path71, 1);
}
}
}
else {
}
if(true){
let data9 = data.timeoutMs;
if(!(isInteger(data9))){
return refuse(validate79, instancePath+path67, 3);
}
if(true){
if(isNumber(data9)){
if(data9 > 86400000 || isNaN(data9)){
return refuse(validate79, instancePath+path67, 58);
}
else {
if(data9 < 1000 || isNaN(data9)){
return refuse(validate79, instancePath+path67, 16);
}
}
}
}
if(true){
let data10 = data.everyMs;
if(!(isInteger(data10))){
return refuse(validate79, instancePath+path345, 3);
}
if(true){
if(isNumber(data10)){
if(data10 > 600000 || isNaN(data10)){
return refuse(validate79, instancePath+path345, 15);
}
else {
if(data10 < 100 || isNaN(data10)){
return refuse(validate79, instancePath+path345, 47);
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
"must NOT have more than 500 items",
"must NOT have more than 1000 items",
"must NOT have more than 250 characters",
"must NOT have more than 2500 items",
"must NOT have more than 500 characters",
"must NOT have more than 4096 characters",
"must match pattern \"^[0-9a-z-]{4,40}\\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\\/(prepare|stage|drain|converge|undrain|job)\\/[0-9]{1,6}$\"",
"must NOT have more than 1500 items",
"must NOT have more than 100 items",
"must NOT have more than 16 items",
"must NOT have more than 1024 items",
"must NOT have more than 1024 characters",
"must be equal to one of the allowed values",
"must NOT have more than 64 items",
"must NOT have fewer than 1 items",
"must NOT have more than 255 characters",
"must be <= 65535",
"must be <= 60000",
"must be >= 100",
"must match pattern \"^https?:\\/\\/[^\\s/?#][^\\s]*$\"",
"must NOT have more than 2048 characters",
"must match pattern \"^[A-Za-z0-9_.:-]{1,260}$\"",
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
"must match pattern \"^((([0-9a-fA-F]{1,4}:){6}|:(:[0-9a-fA-F]{1,4}){0,5}:|([0-9a-fA-F]{1,4}:){1,5}:|([0-9a-fA-F]{1,4}:){1,4}:[0-9a-fA-F]{1,4}:|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,2}:|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,3}:|[0-9a-fA-F]{1,4}:(:[0-9a-fA-F]{1,4}){1,4}:)([0-9a-fA-F]{1,4}:[0-9a-fA-F]{1,4}|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\\.){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|::([0-9a-fA-F]{1,4})?)$\"",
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
const path27 = "/siblings";
const path28 = "/siblings/";
const path29 = "/packages";
const path30 = "/packages/declared";
const path31 = "/packages/declared/";
const path32 = "/absent";
const path33 = "/packages/planned";
const path34 = "/packages/planned/";
const path35 = "/packages/exact";
const path36 = "/packages/unknownFrom";
const path37 = "/exclusive";
const path38 = "/exclusive/catalogs";
const path39 = "/exclusive/catalogs/";
const path40 = "/exclusive/removable";
const path41 = "/exclusive/removable/";
const path42 = "/assignment";
const path43 = "/preparation";
const path44 = "/preparation/packages";
const path45 = "/preparation/packages/";
const path46 = "/preparation/resources";
const path47 = "/preparation/resources/";
const path48 = "/preparation/install";
const path49 = "/preparation/install/writable";
const path50 = "/preparation/install/writable/";
const path51 = "/preparation/install/units";
const path52 = "/preparation/install/units/";
const path53 = "/preparation/install/directories";
const path54 = "/preparation/install/directories/";
const path55 = "/preparation/installs";
const path56 = "/checks";
const path57 = "/checks/mayStop";
const path58 = "/checks/mayStop/";
const path59 = "/checks/noUndo";
const path60 = "/mayDisconnect";
const path61 = "/concurrent";
const path62 = "/due";
const path63 = "/asks";
const path64 = "/asks/";
const path65 = "/ask";
const path66 = "/port";
const path67 = "/timeoutMs";
const path68 = "/url";
const path69 = "/headers";
const path70 = "/headers/Host";
const path71 = "/path";
const path72 = "/as";
const path73 = "/words";
const path74 = "/words/";
const path75 = "/password";
const path76 = "/argv";
const path77 = "/argv/";
const path78 = "/group";
const path79 = "/reads";
const path80 = "/ports";
const path81 = "/ports/";
const path82 = "/transport";
const path83 = "/forMs";
const path84 = "/unit";
const path85 = "/lines";
const path86 = "/withinMs";
const path87 = "/units";
const path88 = "/units/";
const path89 = "/command";
const path90 = "/tty";
const path91 = "/interactive";
const path92 = "/interactive/columns";
const path93 = "/interactive/rows";
const path94 = "/window";
const path95 = "/stream";
const path96 = "/bytes";
const path97 = "/at";
const path98 = "/last";
const path99 = "/size";
const path100 = "/size/columns";
const path101 = "/size/rows";
const path102 = "/worker";
const path103 = "/start";
const path104 = "/of";
const path105 = "/certificate";
const path106 = "/admitted";
const path107 = "/signature";
const path108 = "/schema";
const path109 = "/formerly";
const path110 = "/formerly/";
const path111 = "/undo";
const path112 = "/resources";
const path113 = "/resources/";
const path114 = "/kind";
const path115 = "/key";
const path116 = "/params";
const path117 = "/remove";
const path118 = "/parallel";
const path119 = "/onlyIf";
const path120 = "/onlyIf/";
const path121 = "/guardWrites";
const path122 = "/pack";
const path123 = "/paths";
const path124 = "/paths/files";
const path125 = "/paths/files/";
const path126 = "/paths/trees";
const path127 = "/paths/trees/";
const path128 = "/paths/edits";
const path129 = "/paths/edits/";
const path130 = "/paths/data";
const path131 = "/paths/data/";
const path132 = "/paths/needs";
const path133 = "/paths/needs/";
const path134 = "/paths/clears";
const path135 = "/paths/clears/";
const path136 = "/source";
const path137 = "/source/file";
const path138 = "/source/line";
const path139 = "/source/column";
const path140 = "/elsewhere";
const path141 = "/elsewhere/";
const path142 = "/prepares";
const path143 = "/secrets";
const path144 = "/secrets/";
const path145 = "/uris";
const path146 = "/uris/";
const path147 = "/suites";
const path148 = "/suites/";
const path149 = "/components";
const path150 = "/components/";
const path151 = "/types";
const path152 = "/types/";
const path153 = "/architectures";
const path154 = "/architectures/";
const path155 = "/keyFile";
const path156 = "/trusted";
const path157 = "/sha256";
const path158 = "/headers/";
const path159 = "/format";
const path160 = "/mode";
const path161 = "/strip";
const path162 = "/keep";
const path163 = "/previous";
const path164 = "/previous/";
const path165 = "/owner";
const path166 = "/maxBytes";
const path167 = "/maxEntries";
const path168 = "/command/";
const path169 = "/fact";
const path170 = "/equals";
const path171 = "/atLeast";
const path172 = "/contains";
const path173 = "/warning";
const path174 = "/hint";
const path175 = "/user";
const path176 = "/options";
const path177 = "/exclusive/except";
const path178 = "/exclusive/except/";
const path179 = "/keyPath";
const path180 = "/pair";
const path181 = "/pair/certificate";
const path182 = "/pair/key";
const path183 = "/authority";
const path184 = "/authority/certificate";
const path185 = "/authority/key";
const path186 = "/from";
const path187 = "/names";
const path188 = "/names/";
const path189 = "/usages";
const path190 = "/usages/";
const path191 = "/keyType";
const path192 = "/days";
const path193 = "/renewDays";
const path194 = "/keyMode";
const path195 = "/unless";
const path196 = "/unless/";
const path197 = "/runOn/";
const path198 = "/creates";
const path199 = "/directory";
const path200 = "/environment";
const path201 = "/environment/";
const path202 = "/mayStop";
const path203 = "/mayStop/";
const path204 = "/onInterrupted";
const path205 = "/image";
const path206 = "/archive";
const path207 = "/archive/sha256";
const path208 = "/archive/id";
const path209 = "/engine";
const path210 = "/volumes";
const path211 = "/volumes/";
const path212 = "/network";
const path213 = "/options/";
const path214 = "/after";
const path215 = "/after/";
const path216 = "/stopSeconds";
const path217 = "/schedule";
const path218 = "/urls";
const path219 = "/urls/";
const path220 = "/metalink";
const path221 = "/mirrorlist";
const path222 = "/priority";
const path223 = "/values";
const path224 = "/values/";
const path225 = "/ttl";
const path226 = "/server";
const path227 = "/except";
const path228 = "/except/";
const path229 = "/encoding";
const path230 = "/seed";
const path231 = "/keys";
const path232 = "/keys/";
const path233 = "/absentKeys";
const path234 = "/absentKeys/";
const path235 = "/lines/";
const path236 = "/line";
const path237 = "/match";
const path238 = "/before";
const path239 = "/blocks";
const path240 = "/blocks/";
const path241 = "/marks";
const path242 = "/comment";
const path243 = "/validate";
const path244 = "/validate/";
const path245 = "/device";
const path246 = "/label";
const path247 = "/ingress";
const path248 = "/ingress/";
const path249 = "/protocol";
const path250 = "/peers";
const path251 = "/peers/";
const path252 = "/action";
const path253 = "/egress";
const path254 = "/egress/";
const path255 = "/ingressPolicy";
const path256 = "/publishedPorts";
const path257 = "/egressPolicy";
const path258 = "/undoAfterMs";
const path259 = "/repository";
const path260 = "/ref";
const path261 = "/depth";
const path262 = "/gid";
const path263 = "/system";
const path264 = "/apply";
const path265 = "/apply/";
const path266 = "/address";
const path267 = "/address/";
const path268 = "/aliases";
const path269 = "/aliases/";
const path270 = "/enabled";
const path271 = "/defrag";
const path272 = "/domain";
const path273 = "/soft";
const path274 = "/soft/";
const path275 = "/hard";
const path276 = "/hard/";
const path277 = "/target";
const path278 = "/expected";
const path279 = "/expected/";
const path280 = "/waitingFor";
const path281 = "/charset";
const path282 = "/paths/";
const path283 = "/every";
const path284 = "/create";
const path285 = "/create/mode";
const path286 = "/create/owner";
const path287 = "/create/group";
const path288 = "/runAs";
const path289 = "/runAs/user";
const path290 = "/runAs/group";
const path291 = "/afterwards";
const path292 = "/afterwards/";
const path293 = "/characterSet";
const path294 = "/collation";
const path295 = "/server/host";
const path296 = "/server/port";
const path297 = "/server/optionFile";
const path298 = "/database";
const path299 = "/table";
const path300 = "/privileges";
const path301 = "/privileges/";
const path302 = "/socket";
const path303 = "/replaces";
const path304 = "/replaces/";
const path305 = "/only";
const path306 = "/packages/";
const path307 = "/locale";
const path308 = "/server/user";
const path309 = "/server/passwordFile";
const path310 = "/server/sslMode";
const path311 = "/server/authority";
const path312 = "/server/service";
const path313 = "/privilege";
const path314 = "/on";
const path315 = "/role";
const path316 = "/requirements";
const path317 = "/python";
const path318 = "/when";
const path319 = "/quietWithinMs";
const path320 = "/restartOn/";
const path321 = "/reloadOn/";
const path322 = "/reloadCommand";
const path323 = "/reloadCommand/";
const path324 = "/restart";
const path325 = "/undoFailedRestart";
const path326 = "/undoFailedRestart/unlessChanged";
const path327 = "/undoFailedRestart/unlessChanged/";
const path328 = "/sizeMiB";
const path329 = "/value";
const path330 = "/calendar";
const path331 = "/environmentFile";
const path332 = "/mutex";
const path333 = "/mutexWaitMs";
const path334 = "/zone";
const path335 = "/dropIn";
const path336 = "/finding";
const path337 = "/reason";
const path338 = "/uid";
const path339 = "/groups";
const path340 = "/groups/";
const path341 = "/home";
const path342 = "/shell";
const path343 = "/status";
const path344 = "/status/";
const path345 = "/everyMs";

export const messageTypes = ["welcome","acknowledge","catalog","plan","apply","cancel","question","command","outputRead","type","resize","hangUp","exchange","gather","outputHeld","certificate","packs","addresses","restart","goAway"];
export const params = { absent: params_absent, alternatives: params_alternatives, aptRepository: params_aptRepository, artifact: params_artifact, assert: params_assert, authorizedKey: params_authorizedKey, certificate: params_certificate, command: params_command, compose: params_compose, container: params_container, cron: params_cron, directory: params_directory, dnfModule: params_dnfModule, dnfRepository: params_dnfRepository, dnsRecord: params_dnsRecord, exclusive: params_exclusive, file: params_file, filesystem: params_filesystem, firewall: params_firewall, git: params_git, group: params_group, guardedFile: params_guardedFile, hostname: params_hostname, hostsEntry: params_hostsEntry, hugepages: params_hugepages, kernelModule: params_kernelModule, limits: params_limits, link: params_link, liveSettings: params_liveSettings, locale: params_locale, logRotate: params_logRotate, mount: params_mount, mysqlDatabase: params_mysqlDatabase, mysqlGrant: params_mysqlGrant, mysqlUser: params_mysqlUser, package: params_package, packageUpdates: params_packageUpdates, postgresDatabase: params_postgresDatabase, postgresExtension: params_postgresExtension, postgresGrant: params_postgresGrant, postgresUser: params_postgresUser, pythonEnv: params_pythonEnv, reboot: params_reboot, selinuxBoolean: params_selinuxBoolean, selinuxFileContext: params_selinuxFileContext, selinuxPort: params_selinuxPort, service: params_service, sudoers: params_sudoers, swap: params_swap, sysctl: params_sysctl, timer: params_timer, timezone: params_timezone, unit: params_unit, unmanaged: params_unmanaged, user: params_user, wait: params_wait };
