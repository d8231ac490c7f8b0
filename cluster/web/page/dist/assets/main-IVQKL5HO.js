import{xc as a}from"./chunk-SWLZOS3K.js";import"./chunk-6B5VW6FX.js";export{a as Page};
