import{wc as a}from"./chunk-NUP6ZRTA.js";import"./chunk-6B5VW6FX.js";export{a as Page};
