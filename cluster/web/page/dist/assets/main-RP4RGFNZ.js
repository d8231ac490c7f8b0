import{Db as a}from"./chunk-DC3LDQAS.js";import"./chunk-LAGSOJ2G.js";export{a as Page};
