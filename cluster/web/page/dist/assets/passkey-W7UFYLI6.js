import{a,b,c,d}from"./chunk-U6KFJSWS.js";import"./chunk-WFRCA3AV.js";import"./chunk-WHXZDEEL.js";import"./chunk-LAGSOJ2G.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
