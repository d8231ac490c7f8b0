import{Db as a}from"./chunk-BE23VP62.js";import"./chunk-L5WODPR3.js";export{a as Page};
