import{a,b,c,d}from"./chunk-NDLHCF7J.js";import"./chunk-HRSN2E5A.js";import"./chunk-TM5DYUKZ.js";import"./chunk-LAGSOJ2G.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
