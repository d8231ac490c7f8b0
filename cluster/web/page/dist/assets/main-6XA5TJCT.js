import{Db as a}from"./chunk-SFGS3SHI.js";import"./chunk-L5WODPR3.js";export{a as Page};
