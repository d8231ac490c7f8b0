import{Db as a}from"./chunk-FYVAVWCG.js";import"./chunk-L5WODPR3.js";export{a as Page};
