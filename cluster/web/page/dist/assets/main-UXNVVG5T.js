import{nc as a}from"./chunk-RMJZZPJO.js";import"./chunk-TFBKVSUY.js";export{a as Page};
