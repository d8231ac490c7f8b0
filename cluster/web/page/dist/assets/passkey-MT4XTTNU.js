import{a,b,c,d}from"./chunk-RUEISTG2.js";import"./chunk-RJLXAUWF.js";import"./chunk-O6QIK65Y.js";import"./chunk-A6E2MVYL.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
