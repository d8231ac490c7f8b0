import{a,b,c,d}from"./chunk-25QUSA2N.js";import"./chunk-PBPY3AB4.js";import"./chunk-SX2QHFSI.js";import"./chunk-HKSJXYPD.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
