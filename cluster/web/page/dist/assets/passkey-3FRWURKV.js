import{a,b,c,d}from"./chunk-5TIOBOTG.js";import"./chunk-REUI7CUC.js";import"./chunk-DC3LDQAS.js";import"./chunk-LAGSOJ2G.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
