import{Db as a}from"./chunk-IGIMD7AB.js";import"./chunk-L5WODPR3.js";export{a as Page};
