import{Db as a}from"./chunk-TM5DYUKZ.js";import"./chunk-LAGSOJ2G.js";export{a as Page};
