import{Wb as a}from"./chunk-WFPPBGHF.js";import"./chunk-HA3DFV7W.js";export{a as Page};
