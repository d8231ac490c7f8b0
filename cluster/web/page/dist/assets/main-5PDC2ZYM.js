import{xc as a}from"./chunk-AXAU6REO.js";import"./chunk-VUF6RYCN.js";export{a as Page};
