import{Wb as a}from"./chunk-RETY2GSR.js";import"./chunk-7TXQGNMD.js";export{a as Page};
