import{a,b,c,d}from"./chunk-AA2ZVX34.js";import"./chunk-WURD2PAV.js";import"./chunk-CSA7YEGY.js";import"./chunk-EW5ALGVL.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
