import{Db as a}from"./chunk-O6QIK65Y.js";import"./chunk-A6E2MVYL.js";export{a as Page};
