import{Db as a}from"./chunk-WHXZDEEL.js";import"./chunk-LAGSOJ2G.js";export{a as Page};
