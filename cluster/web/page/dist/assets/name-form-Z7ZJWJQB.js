import{a}from"./chunk-6ZTNEUWE.js";import"./chunk-LHZXDQKS.js";import"./chunk-HGVYHV7Q.js";import"./chunk-QR4VDYGK.js";export{a as NameForm};
