import{a as qa,b as Nd,c as Od,d as ja,e as gl,f as Pd,g as za,h as Cd,i as Ka,j as yl,k as Ut,l as qr,n as qn,o as Dd}from"./chunk-KG7QVRXO.js";import{a as bd,b as gd,c as yd,d as Ya,e as vd,f as ml,g as wd,h as je,i as Ba,j as Md,k as so,l as Id,m as Wd,n as Vd}from"./chunk-OET4IJWS.js";import{a as Zu,b as Xi,c as pd,d as hd,e as fd}from"./chunk-LMJWACAD.js";import{a as md,c as hl,e as fl,f as dn,g as _d,i as eo,j as xd,k as Ed,l as bt,m as to,n as Bn,o as Fa,p as Ad,q as Rd,r as bl,s as Vt}from"./chunk-CSFSW4QH.js";import{a as Yr,b as gt,c as Ga,d as ze,e as Fr,f as no,g as Br,h as Zt,i as Ld}from"./chunk-LXHPYLWM.js";import{a as Z,b as Te,c as D,d as Zi,e as mt}from"./chunk-HXL5OUO7.js";import{a as Fn,b as $d,c as kd,d as Sd,e as Td}from"./chunk-QOF5QB54.js";import{$ as xs,A as ln,Aa as cd,B as ct,Ba as X,C as Hs,Ca as Ji,Da as ud,E as _e,Ea as Qi,F as Ki,Fa as dd,G as Q,Ga as $,H as Be,I as Xu,K as ol,L as Mt,M as ed,N as Ce,O as Ua,P as Nt,Q as Ha,R as Wr,S as Vr,T as Un,U as Ot,W as Gi,X as Ys,Y as an,Z as _s,_ as td,a as _,aa as sd,b as f,ba as Ur,c as T,ca as Fs,d as P,da as fe,e as k,ea as Hr,f as zi,fa as ll,ga as nd,ha as rd,i as p,ia as al,j as il,ja as cn,k as Wn,ka as cl,l as Qt,la as ul,m as qu,n as Ve,na as id,o as ju,oa as od,p as Qe,pa as Hn,q as zu,qa as Es,r as Ku,ra as Ue,s as Vn,sa as ld,t as Gu,ta as Yn,u as Ju,ua as As,v as Pe,va as dl,w as St,wa as ad,x as Qu,xa as pl,y as at,ya as cs,z as on,za as un}from"./chunk-YHQLOSKB.js";var Bs={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},jr=t=>(...r)=>({_$litDirective$:t,values:r}),pn=class{constructor(r){}get _$AU(){return this._$AM._$AU}_$AT(r,e,s){this._$Ct=r,this._$AM=e,this._$Ci=s}_$AS(r,e){return this.update(r,e)}update(r,e){return this.render(...e)}};var{I:lb}=qu,Ud=t=>t;var Yd=t=>t.strings===void 0,Hd=()=>document.createComment(""),zr=(t,r,e)=>{let s=t._$AA.parentNode,n=r===void 0?t._$AB:r._$AA;if(e===void 0){let i=s.insertBefore(Hd(),n),l=s.insertBefore(Hd(),n);e=new lb(i,l,t,t.options)}else{let i=e._$AB.nextSibling,l=e._$AM,c=l!==t;if(c){let d;e._$AQ?.(t),e._$AM=t,e._$AP!==void 0&&(d=t._$AU)!==l._$AU&&e._$AP(d)}if(i!==n||c){let d=e._$AA;for(;d!==i;){let m=Ud(d).nextSibling;Ud(s).insertBefore(d,n),d=m}}}return e},hn=(t,r,e=t)=>(t._$AI(r,e),t),ab={},Kr=(t,r=ab)=>t._$AH=r,Fd=t=>t._$AH,vl=t=>{t._$AR(),t._$AA.remove()};var Gr=jr(class extends pn{constructor(){super(...arguments),this.key=Qt}render(t,r){return this.key=t,r}update(t,[r,e]){return r!==this.key&&(Kr(t),this.key=r),e}});var Bd=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},wl=jr(class extends pn{constructor(t){if(super(t),t.type!==Bs.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],i=[],l=0;for(let c of t)n[l]=s?s(c,l):l,i[l]=e(c,l),l++;return{values:i,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Fd(t),{values:i,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,i;let c=this.ut??=[],d=[],m,v,b=0,w=n.length-1,A=0,M=i.length-1;for(;b<=w&&A<=M;)if(n[b]===null)b++;else if(n[w]===null)w--;else if(c[b]===l[A])d[A]=hn(n[b],i[A]),b++,A++;else if(c[w]===l[M])d[M]=hn(n[w],i[M]),w--,M--;else if(c[b]===l[M])d[M]=hn(n[b],i[M]),zr(t,d[M+1],n[b]),b++,M--;else if(c[w]===l[A])d[A]=hn(n[w],i[A]),zr(t,n[b],n[w]),w--,A++;else if(m===void 0&&(m=Bd(l,A,M),v=Bd(c,b,w)),m.has(c[b]))if(m.has(c[w])){let S=v.get(l[A]),Y=S!==void 0?n[S]:null;if(Y===null){let F=zr(t,n[b]);hn(F,i[A]),d[A]=F}else d[A]=hn(Y,i[A]),zr(t,n[b],Y),n[S]=null;A++}else vl(n[w]),w--;else vl(n[b]),b++;for(;A<=M;){let S=zr(t,d[M+1]);hn(S,i[A]),d[A++]=S}for(;b<=w;){let S=n[b++];S!==null&&vl(S)}return this.ut=l,Kr(t,d),Wn}});var jd="quorumbook",zd=()=>{globalThis.indexedDB?.deleteDatabase(jd)},qd=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(jd,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let i=r(n.result.transaction("keys",t).objectStore("keys"));i.onsuccess=()=>e(i.result),i.onerror=()=>s(i.error)}});async function cb(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await qd("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await qd("readwrite",c=>c.put(l,r))}let s=Fa(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Pe("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Ve())){await fl(t,r,$.status.vault.chain_id);let l=await at("/v1/withdrawal-keys/prepare",{public_key:s}),c=JSON.stringify(l.typed_data),d=await t.request({method:"eth_signTypedData_v4",params:[r,c]});await at("/v1/withdrawal-keys",{registration:l.registration,signature:d})}return{key:e.privateKey,publicKey:s}}async function Kd(t,r,e){let{key:s,publicKey:n}=await cb(t,r),{id:i,challenge:l}=await at("/v1/withdrawals/prepare",{amount:e,public_key:n}),c=Ad(l),d=Fa(new Uint8Array(await crypto.subtle.sign("Ed25519",s,c)));await at("/v1/withdrawals",{id:i,signature:d})}var ro={budget:500,days:90},kl=864e5,ub=3e4,db=36e5,$l,pb=0,Xt=()=>$l?.account===$.session?.account?$l?.value:void 0,Rs=()=>Xt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Ve());async function ut(){let t=$.session.account,r=++pb,e=await Pe("/v1/approvals");return r>($l?.request??0)&&($l={account:t,value:e,request:r}),e.available&&zd(),cs(),e}function hb(t,r){if(!(t.account===0&&(r.slot==="new"?Number(t.slot)>0:t.slot===(r.slot??0))&&t.ownSubaccount===(r.deposit!==void 0)&&Number(t.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(t.budgetUsdc)===Number(r.budget)&&Number(t.periodSeconds)*1e3>=kl&&Math.abs(Number(t.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function io(t,r,e){let s=$.session.address,n=await at("/v1/approvals/prepare",r),{approval:i,chain_id:l,transaction:c}=n;t===dn&&hb(n.typed_data.message,r),l&&await fl(t,s,l);let d;l&&c&&await bl(t,s)?await yd(t,l,[c],e):d=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let m=Ve()+(d?ub:db);for(;;)try{let v=await at("/v1/approvals",{approval:i,signature:d});return await ut(),v}catch(v){if(!(v instanceof Vn)||v.status==="rejected"||Ve()>m)throw v;await bd()}}var Ja=(t,r)=>({budget:t.toFixed(2),expires_at:Ve()+Math.round(r*kl)});async function Sl(t){await ln(`/v1/approvals/${t}`),await ut()}var fb=36e5,Qa="agent-name",us=t=>t.state!=="ended",Ms=()=>Xt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(us(r))-Number(us(t))||r.expires_at-t.expires_at),jn=t=>t.keys[0]?.label||us(t)&&je[Qa]||`Agent ${t.slot}`;async function Tl(t,r){let{slot:e}=t,s=await at("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete je[Qa];for(let{id:n}of t.keys)await ln(`/v1/api-keys/${n}`);return await ut().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function Gd(t,{name:r,amount:e,hours:s,budget:n},i,l){let c=i&&await Tl(i,r);i||(je[Qa]=r);let d=()=>({slot:i?.slot??"new",deposit:Un(e),budget:Un(n),expires_at:Ve()+Math.round(s*fb)}),m=await fd(()=>io(t,d(),l));return c&&m.account===i.account?c:Tl(m,r)}var mb=5,Jd=24*366,bb=64,fn,Za,Xa,_l,ds=class extends X{constructor(){super(...arguments);T(this,fn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";T(this,_l,async e=>{e.preventDefault();let s=k(this,fn,Xa).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=Ms()?.find(c=>c.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},l=await Gd(bt(),s,n,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ut().catch(()=>{});let l=Ms()?.some(c=>us(c)&&jn(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Vt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?jn(this.ended):"")}render(){let e=k(this,fn,Xa).call(this),s=(n,i,l)=>p`<div>
        <label for="agent-${n}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${bb}
          autocomplete="off"
          .value=${n==="budget"?f(this,fn,Za):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[n]=c.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return p`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,_l)}>
      <h2 id="agent-form">${this.ended?`Start ${jn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${Ki()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${Ki()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?p`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};fn=new WeakSet,Za=function(){let e=Ot(this.amount);return this.budget??(e?Hs(mb*e):"")},Xa=function(){let[e,s,n,i]=[this.name.trim(),Ot(this.amount),Ot(this.hours),Ot(f(this,fn,Za))];return bt()?e?/^\d+$/.test(e)?"Use a letter in the name":Ms()?.some(l=>us(l)&&jn(l)===e)?"An agent has this name":s?s>Number($.balances?.cash??1/0)?"Not enough cash":!n||n>Jd?`Enter up to ${Jd} hours`:i?{name:e,amount:s,hours:n,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},_l=new WeakMap,_([Te({attribute:!1})],ds.prototype,"ended",2),_([D()],ds.prototype,"name",2),_([D()],ds.prototype,"amount",2),_([D()],ds.prototype,"hours",2),_([D()],ds.prototype,"budget",2),_([D()],ds.prototype,"waits",2),_([D()],ds.prototype,"trouble",2),ds=_([Z("agent-form")],ds);var Qd=["-P","-m","quorumbook.client.agent"],gb={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},yb={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},Zd=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Jr,Xd,ep,Ns=class extends X{constructor(){super(...arguments);T(this,Jr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=k(this,Jr,Xd).call(this),s=(i,l,c)=>p`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${l}</b><br /><small>${c}</small></span
        ></label
      >`,n=$.status?.test_wallet||$.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return p`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">Connect ${this.made.name}</h2>
        <p>Its key is shown only this once. Whoever has it can trade with the agent’s cash.</p>
      </div>
      <div>
        <label for="agent-python"><b>Python on the agent’s computer</b></label>
        <input
          type="text"
          id="agent-python"
          aria-describedby="agent-python-hint"
          autocomplete="off"
          spellcheck="false"
          .value=${this.python}
          @input=${({target:i})=>this.python=i.value}
        />
        <small id="agent-python-hint">
          Version 3.11 or later, after <code>pip install './quorumbook-client[agent]'</code> in Quorumbook’s source
          folder. For a virtual environment, give the full path of its Python.
        </small>
      </div>
      ${s("realMoney","Allow orders with real money",n)}
      ${s("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${Yr("client","Client",gb,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${yb[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>k(this,Jr,ep).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Jr=new WeakSet,Xd=function(){let e=this.python.trim()||"python3",s=[...Qd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(n).map(([l,c])=>`export ${l}=${Zd(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${Zd(e)} ${Qd.join(" ")} --skill)" --force`].join(`
`)},ep=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},_([Te({attribute:!1})],Ns.prototype,"made",2),_([D()],Ns.prototype,"client",2),_([D()],Ns.prototype,"python",2),_([D()],Ns.prototype,"realMoney",2),_([D()],Ns.prototype,"confirms",2),_([D()],Ns.prototype,"copied",2),Ns=_([Z("agent-setup")],Ns);var vb=3e3,wb={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},zn,Qr,Zr,dt,ec,tp,sp,np,rp,ip,tc,qs=class extends X{constructor(){super(...arguments);T(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";T(this,zn,new Map);T(this,Qr);T(this,Zr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Zr))}willUpdate(){Zt("Agents"),$.session?.account!==f(this,Qr)&&(P(this,Qr,$.session?.account),this.made=this.ended=void 0,f(this,zn).clear(),k(this,dt,ec).call(this))}render(){return p`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${k(this,dt,tp).call(this)}`}};zn=new WeakMap,Qr=new WeakMap,Zr=new WeakMap,dt=new WeakSet,ec=async function(){if(f(this,Qr)){try{await ut();for(let e of Ms()??[])!us(e)&&f(this,zn).has(e.slot)||f(this,zn).set(e.slot,(await Pe(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Ut(ct(e))}`}this.requestUpdate(),clearTimeout(f(this,Zr)),this.isConnected&&P(this,Zr,setTimeout(()=>k(this,dt,ec).call(this),vb))}},tp=function(){let[{session:e},s,{made:n}]=[$,Ms(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?p`<p class="empty">
        <button class="main" @click=${i}>${_e?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?p`<p class="empty">
        <a href="/portfolio">${_e?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?Xt().available?p`<div class="split agents">
      <div>
        ${n&&Gr(n,p`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":p`<p class="panel empty">You have no agents yet.</p>`}
        ${wl(s,l=>l.slot,l=>k(this,dt,sp).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:p`<p class="empty">This exchange does not offer agents yet.</p>`:Zi(4)},sp=function(e){let{slot:s,subaccount:n}=e,[i,l,c]=[jn(e),Mt(n.result),us(e)],d=(m,v,b="")=>p`<div>
        <dt>${m}</dt>
        <dd class=${b}>${v}</dd>
      </div>`;return p`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${i}</h2>
          <small>${c?`Runs until ${_s(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${k(this,dt,np).call(this,e,i)}</div>
      </div>
      <dl class="totals">
        ${d("Result",l.text,l.tone)}
        ${c?d("Cash",Q(n.cash)):d("Returned to you",Q(n.returned))}
        ${d("In shares",Q(n.positions_value))}
        ${c?d("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?p`<p>Nobody else bids for ${Ce(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${k(this,dt,rp).call(this,e)} ${k(this,dt,ip).call(this,f(this,zn).get(s))}
      ${this.trouble.slot===s?p`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},np=function(e,s){let{slot:n}=e,i=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await Tl(e,s))},c=async()=>{await Sl(n),this.made?.slot===n&&(this.made=void 0)};return us(e)?p`<button ?disabled=${this.busy===n} @click=${()=>k(this,dt,tc).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>k(this,dt,tc).call(this,n,c)}>Stop</button>`:p`<button @click=${i}>Start again</button>`},rp=function(e){return e.state==="other_broker"?p`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:us(e)?e.keys.length?"":p`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?p`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},ip=function(e){return e?e.length?p`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:i,message:l})=>p`<li>
              <small>${Ys(s)}</small><br />Tried to ${n}. <b>${wb[i]??Ut(l)}</b>
            </li>`)}
      </ul>
    </details>`:p`<small>No refused attempts.</small>`:""},tc=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${Ut(ct(n))} Try again.`}),this.busy=0},_([D()],qs.prototype,"made",2),_([D()],qs.prototype,"ended",2),_([D()],qs.prototype,"busy",2),_([D()],qs.prototype,"trouble",2),_([D()],qs.prototype,"outdated",2),qs=_([Z("agents-page")],qs);var op=3650,oo,lo,xl,El,js=class extends X{constructor(){super(...arguments);this.budget=Hs(Rs()?.budget??ro.budget);this.days=String(ro.days);this.waits="";this.trouble="";this.closed=()=>{};T(this,oo,!1);T(this,lo,()=>this.querySelector("dialog").close());T(this,xl,()=>{this.remove(),this.closed(f(this,oo))});T(this,El,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=Ja(Ot(this.budget),Ot(this.days));await io(bt(),s,()=>this.waits="The network confirms, as for a deposit"),P(this,oo,!0),f(this,lo).call(this)}catch(s){this.trouble=Vt(s)}this.waits=""})}firstUpdated(){Zu(this.querySelector("dialog"))}render(){let[e,s]=[Ot(this.budget),Ot(this.days)],n=bt()?e?!s||s>op?`Enter up to ${op} days`:"":"Enter an amount":"Open the wallet first",i=(l,c)=>p`<label for="approval-${l}"><b>${c}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:d})=>this[l]=d.value}
        />`;return p`<dialog class="panel" aria-labelledby="approval" @close=${f(this,xl)}>
      <form class="money" @submit=${f(this,El)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${f(this,lo)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${i("budget",`Limit in ${Ki()} a day`)} ${i("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};oo=new WeakMap,lo=new WeakMap,xl=new WeakMap,El=new WeakMap,_([D()],js.prototype,"budget",2),_([D()],js.prototype,"days",2),_([D()],js.prototype,"waits",2),_([D()],js.prototype,"trouble",2),js=_([Z("approval-dialog")],js);var ao=()=>new Promise(t=>{let r=new js;r.closed=t,document.body.append(r)});async function Xr(){let t=bt();return!t||t===dn||Xt()?.required&&!Bn(t)?ao():(await io(t,Ja(ro.budget,ro.days)),!0)}var $b="1000";async function sc(t){await Rd(t),Bn(t)&&($.session?.account||await ml(t,$b,()=>{}),(await ut()).required&&!Rs()&&await Xr())}function kb(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return p`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>p`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function Sb(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?p`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:p`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var co,Os,lp,Al,ei,Rl,ap,Kn=class extends X{constructor(){super(...arguments);T(this,Os);this.waits="";this.isUnsupported=!1;this.trouble="";T(this,co);T(this,ei,()=>this.querySelector("dialog")?.close());T(this,Rl,e=>{e.target===e.currentTarget&&f(this,ei).call(this)})}updated(){let e=$.session?.account;e&&e!==f(this,co)&&ut().catch(()=>{}),P(this,co,e)}open(){this.trouble="",eo()&&import("./passkey-PTSAG33H.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Ed();return p`<dialog class="panel connect" aria-labelledby="connect" @click=${f(this,Rl)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${f(this,ei)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${eo()?k(this,Os,lp).call(this):$.status?.passkeys?Sb():""}
      ${e.map(s=>k(this,Os,Al).call(this,s.name,Bn(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!eo()))}
      ${$.status?.test_wallet?p`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||eo())?kb():""}
    </dialog>`}};co=new WeakMap,Os=new WeakSet,lp=function(){let[e,s]=["Waiting for the passkey\u2026",xd()],n=k(this,Os,Al).call(this,"Sign up with a passkey",e,_d,!s),i=k(this,Os,Al).call(this,"Log in with your passkey",e,()=>dn,s);return p`${s?[i,n]:[n,i]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Al=function(e,s,n,i){return p`<button
      class=${i?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>k(this,Os,ap).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},ei=new WeakMap,Rl=new WeakMap,ap=async function(e,s){this.waits=e,this.trouble="";try{await sc(await s()),f(this,ei).call(this)}catch(n){this.trouble=Vt(n),this.isUnsupported||=hl(n)==="passkey_unsupported"}this.waits=""},_([D()],Kn.prototype,"waits",2),_([D()],Kn.prototype,"isUnsupported",2),_([D()],Kn.prototype,"trouble",2),Kn=_([Z("connect-dialog")],Kn);var Tb=1e4,cp=new Map,nc,up;function dp(t){return nc??=$.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)cp.set(e.series,e);un()}),clearTimeout(up),up=setTimeout(()=>{nc?.(),nc=void 0},Tb),cp.get(t)}var uo=1e3,_b=6e4,xb=15e3,rc=new Map;async function ic(t,r=1){let e=rc.get(t)??{askedAt:0,waits:!1};rc.set(t,Object.assign(e,{askedAt:Qe(),waits:!0}));try{return e.series=await St(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,un()}}function po(t){let{series:r,askedAt:e=-1/0,waits:s=!1}=rc.get(t)??{},n=Ve(),i=r?Math.min(_b,Math.max(uo,(n-Eb(r,n))/10)):3*uo;return!s&&Qe()-e>=i&&ic(t).catch(()=>{}),cd(uo-n%uo),r}function Eb({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(i=>Ue($.fresh(i)))?e-10*uo:e>=s&&t.markets.some(i=>i.price_to_beat===null)?s:r.find(({results:i})=>i.includes(null))?.ends_at??0}function ti({series:t},r){let[e,{starts_at:s,ends_at:n}]=[Ve(),t],[i,l]=e<s?["Starts in",s-e]:["Ends in",n-e],c=l>0&&!Ue(r);return p`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Ur(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${c?Ab(dp(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${c?i:"Ended"}</dt>
      <dd><span role="timer">${c?sd(l):xs(n)}</span></dd>
    </div>
  </dl>`}function Ab(t,r,e){if(!t)return"";let s=Ve()-t.time,n=Math.max(...[t.value,r??""].map(d=>d.split(".")[1]?.length??0)),i=r&&t.time>=e?Number(t.value)-Number(r):void 0,[l,c]=i?i>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return p`<div>
    <dt>${s<xb?"Price now":`At ${xs(t.time)}`}</dt>
    <dd class="live ${c}">
      ${Ur(t.value)}
      <small
        >${i===void 0?"\xA0":`${l} ${Ur(Math.abs(i).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function pp({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",fe(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",fe(r,"no"),"no"]}var hp=(t,r,e)=>{let s=t.slice(0,r).reverse().map(i=>pp(i,e)),n=`Last results: ${s.map(([,i])=>i).join(", ")||"none yet"}`;return p`<span class="signs" role="img" aria-label=${n}
    >${s.map(([i,,l])=>p`<i class=${l}>${i}</i>`)}</span
  >`},fp=(t,r)=>t.length?p`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,i]=pp(e,r);return p`<li>
              <a class=${i} href=${Fr(e.slug)}
                ><small>${xs(e.ends_at)}</small>
                <b
                  >${i&&e.results.length===1?p`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Rb=200,Ml=6e4,Mb=.1,[mp,oc]=[100,40],ho=new Map,lc=[],Nl=Ml;function Nb(t){let r=ho.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(Ml,e/20);$.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(Nl=Math.min(Nl,s)),ho.set(t.id,Object.assign(r,{askedAt:performance.now()})),lc.push(t.id)===1&&setTimeout(bp));let n=Ue(t)?t.result:Es(t),i=n===null?r.prices:[...r.prices,Number(n)];return i.length===1?[...i,...i]:i}async function bp(){for(let[s,{askedAt:n}]of ho)performance.now()-n>10*Ml&&ho.delete(s);let t=Qu(lc.splice(0,Rb)),r=Math.ceil(Nl/2e3);Nl=Ml,lc.length&&setTimeout(bp);let{data:e}=await St(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))ho.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});un()}function Ol(t){let r=t.map(Nb),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,i]=[(e+s)/2,Math.max(Mb,s-e)],l=m=>m.map((v,b)=>[mp*b/(m.length-1),oc*(.5-.9*(v-n)/i)]).map(([v,b],w)=>`${w?"L":"M"}${v.toFixed(1)} ${b.toFixed(1)}`).join(""),[c=[],...d]=r;return p`<svg class="spark" viewBox="0 0 ${mp} ${oc}" preserveAspectRatio="none" aria-hidden="true">
    ${c.length&&!d.length?il`<path class="area" d="${l(c)}V${oc}H0z"/>`:""}
    ${d.map(m=>il`<path class="other" d="${l(m)}"/>`)} ${il`<path d="${l(c)}"/>`}
  </svg>`}var Ob=2,Pb=6;function gp(t,r){let e=r?t.series?.name:void 0,s=e?po(e):void 0,n=s?.current??t,i=m=>e?no(e,m):Fr(n.slug,m),l=ul(n.markets).slice(0,Ob).map(m=>$.fresh(!e&&$.markets.get(m.id)||m));e||$.learnResults(l);let c=(n.market_count??n.markets.length)-l.length,d=n.markets.length===1?l[0].volume:n.volume;return p`<li class="card">
    <header>
      ${cl(n)}
      <h2><a href=${i()}>${Hr(n)}</a></h2>
    </header>
    ${e&&l[0]?ti(n,l[0]):""}
    ${n.markets.length===1?Cb(l[0],i):Lb(l,i)}
    <footer>
      <span>${ed(d)} traded${c?` \xB7 ${c} more`:""}</span>
      ${e?hp(s?.past??[],Pb,l[0]):p`<span>${al(n,l,an)}</span>`}
    </footer>
  </li>`}var yp=t=>{let r=Es(t);return r?Vr(r):"\u2013"};function Cb(t,r){if(Ue(t))return p`${Ol([t])}${vp(t,"Result: ")}`;let e=i=>p`<a class="button ${i}" href=${r({side:i})}
      >${fe(t,i)} <b class="live">${Hn(t,i)}</b></a
    >`,s=t.up_or_down||t.sides?.length,n=Es(t)?s?`chance of ${fe(t,"yes")}`:!t.series&&pl(t)||"chance":"No price yet";return p`<div class="trend">
      <p><b class="live">${yp(t)}</b><small>${n}</small></p>
      ${Ol([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Lb(t,r){let e=(s,n)=>p`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return p`${Ol(t)}
    <ul class="leading">
      ${t.map(s=>p`<li>
            <span>${s.name}</span>
            ${Ue(s)?vp(s):p`<b class="live">${yp(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function vp(t,r=""){let e=As(t),s=t.state==="voided"?void 0:Yn(t.result);return p`<p class="result ${s??""}">${s?r:""}${e}</p>`}var wp=()=>"",$p=()=>"",kp=(t,r,e)=>"",Sp={};var Db={"":"Open",closed:"Awaiting answer",over:"Resolved"},Ib={"":"Most traded",closing:"Closing soon",new:"New"},Wb=24,Vb=10,Ub=200,Hb=5e3,Yb=6,mn=()=>ze("state")||"open",cc=()=>mn()==="open"||mn()==="over"&&!ze("search")&&!ze("periods"),si=({id:t,series:r})=>r&&mn()==="open"?r.name:t;async function ac(t){let r=ze("sort")||(mn()==="open"?"volume":"new"),e=new URLSearchParams({state:mn(),sort:r,periods:cc()?"current":"all"});for(let n of["search","category"])ze(n)&&e.set(n,ze(n));let s={data:[],next_cursor:t};for(let n=0;n<Vb;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let i=await St(`/v1/cards?${e}&limit=${Wb}`,5);if(Object.assign(s,i),i.data.length||!i.next_cursor)break}return s}var ri,fo,Cl,ii,oi,Gn,mo,Ps,Ze,Tp,_p,ni,uc,xp,Ep,Pl=class extends X{constructor(){super(...arguments);T(this,Ze);T(this,ri);T(this,fo);T(this,Cl,0);T(this,ii,!1);T(this,oi,"");T(this,Gn,new mt(async()=>({state:mn(),...await ac(null)})));T(this,mo,new mt(async()=>(await St("/v1/categories",30)).data));T(this,Ps,()=>{P(this,ii,!1),f(this,Gn).start(),f(this,mo).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",f(this,Ps)),addEventListener("popstate",f(this,Ps)),P(this,fo,setInterval(()=>k(this,Ze,Tp).call(this),Hb)),f(this,Ps).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",f(this,Ps)),removeEventListener("popstate",f(this,Ps)),clearInterval(f(this,fo)),clearTimeout(f(this,ri))}render(){Zt();let e=[...(f(this,mo).current()??[]).map(({name:i})=>i),ze("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(i=>[i,i]))},n=({target:i})=>{clearTimeout(f(this,ri)),P(this,ri,setTimeout(()=>k(this,Ze,ni).call(this,{search:i.value.trim()}),Ub))};return p`<form class="find" role="search" @submit=${i=>i.preventDefault()}>
        <div class="intro">
          ${$d?p`<b class="site-name">${Fn.name}</b>`:""}
          <h1>${Fn.headline||"What will happen?"}</h1>
          <p>
            ${Fn.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${ze("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?gt("category","Category",s,ze("category"),i=>k(this,Ze,ni).call(this,{category:i})):""}
        </div>
        <div class="selects">
          ${k(this,Ze,uc).call(this,"state","Which events",Db)}
          ${mn()==="open"?k(this,Ze,uc).call(this,"sort","Order of the events",Ib):""}
        </div>
      </form>
      ${$p()}
      ${mn()==="over"&&!ze("search")?p`<p class="periods">
              <button class="plain link" @click=${()=>k(this,Ze,ni).call(this,{periods:cc()?"all":""})}>
                ${cc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${f(this,Gn).show(i=>k(this,Ze,xp).call(this,i,i.state==="open"),8)}`}};ri=new WeakMap,fo=new WeakMap,Cl=new WeakMap,ii=new WeakMap,oi=new WeakMap,Gn=new WeakMap,mo=new WeakMap,Ps=new WeakMap,Ze=new WeakSet,Tp=async function(){let e=f(this,Gn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++zi(this,Cl)._%Yb)return;let{data:s}=await ac(null).catch(()=>e);if(e!==f(this,Gn).value)return;if(s.length&&!e.data.length)return f(this,Ps).call(this);let n=new Map(s.map(i=>[si(i),i]));for(let i of e.data)i.volume=n.get(si(i))?.volume??i.volume,n.delete(si(i));P(this,ii,n.size>0),this.requestUpdate()},_p=async function(e){P(this,oi,"");try{let{data:s,...n}=await ac(e.next_cursor),i=new Set(e.data.map(si));e.data.push(...s.filter(l=>!i.has(si(l)))),Object.assign(e,n)}catch(s){P(this,oi,ct(s))}this.requestUpdate()},ni=function(e){let s=new URLSearchParams(location.search);for(let[n,i]of Object.entries(e))i?s.set(n,i):s.delete(n);Br(`/${s.size?`?${s}`:""}`,!0)},uc=function(e,s,n){return p`<select
      aria-label=${s}
      @change=${({target:i})=>k(this,Ze,ni).call(this,{[e]:i.value})}
    >
      ${Object.entries(n).map(([i,l])=>p`<option value=${i} .selected=${i===ze(e)}>${l}</option>`)}
    </select>`},xp=function(e,s){return!e.data.length&&!e.next_cursor?k(this,Ze,Ep).call(this,s):p`${f(this,ii)?p`<p class="news"><button class="main" @click=${f(this,Ps)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${wl(e.data,si,n=>gp(n,s))}
      </ul>
      ${e.next_cursor?p`<p class="empty">
              <button @click=${()=>k(this,Ze,_p).call(this,e)}>Show more events</button>
              <small role="alert">${f(this,oi)}</small>
            </p>`:""}`},Ep=function(e){let[s,n]=ze("search")||ze("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return p`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?p`<p><button @click=${()=>k(this,Ze,ni).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Pl=_([Z("event-list")],Pl);var Fb={category:"Category",source:"Source",source_url:"Address of the source"},Bb={description:"Description",rules:"Rules"},Ll,bn=class extends X{constructor(){super(...arguments);this.kind="event";this.note="";T(this,Ll,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await on(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(i){this.note=ct(i)}})}render(){let{kind:e,about:s,market:n}=this,i=e==="event"?s:n;return p`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${gt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${i.name}</small>
      ${Gr(`${e} ${i.id}`,p`<form @submit=${f(this,Ll)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${i.name} /></label>
          ${Object.entries(Bb).map(([l,c])=>p`<label>${c}<textarea name=${l} rows="4" .value=${i[l]}></textarea></label>`)}
          ${Object.entries(Fb).map(([l,c])=>p`<label>${c}<input type="text" name=${l} .value=${i[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Ll=new WeakMap,_([Te({attribute:!1})],bn.prototype,"about",2),_([Te({attribute:!1})],bn.prototype,"market",2),_([D()],bn.prototype,"kind",2),_([D()],bn.prototype,"note",2),bn=_([Z("catalogue-editor")],bn);var qb="uplot",jb="u-hz",zb="u-vt",Kb="u-title",Gb="u-wrap",Jb="u-under",Qb="u-over",Zb="u-axis",Zn="u-off",Xb="u-select",eg="u-cursor-x",tg="u-cursor-y",sg="u-cursor-pt",ng="u-legend",rg="u-live",ig="u-inline",og="u-series",lg="u-marker",Ap="u-label",ag="u-value",go="width",yo="height";var Rp="bottom",li="left",dc="right",Ac="#000",Mp=Ac+"0",pc="mousemove",Np="mousedown",hc="mouseup",Op="mouseenter",Pp="mouseleave",Cp="dblclick",cg="resize",ug="scroll",Lp="change",Ul="dppxchange",Rc="--",fi=typeof window<"u",yc=fi?document:null,ci=fi?window:null,dg=fi?navigator:null,ve,Dl;function vc(){let t=devicePixelRatio;ve!=t&&(ve=t,Dl&&$c(Lp,Dl,vc),Dl=matchMedia(`(min-resolution: ${ve-.001}dppx) and (max-resolution: ${ve+.001}dppx)`),Xn(Lp,Dl,vc),ci.dispatchEvent(new CustomEvent(Ul)))}function Ht(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function wc(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Le(t,r,e){t.style[r]=e+"px"}function ps(t,r,e,s){let n=yc.createElement(t);return r!=null&&Ht(n,r),e?.insertBefore(n,s),n}function es(t,r){return ps("div",t,r)}var Dp=new WeakMap;function Cs(t,r,e,s,n){let i="translate("+r+"px,"+e+"px)",l=Dp.get(t);i!=l&&(t.style.transform=i,Dp.set(t,i),r<0||e<0||r>s||e>n?Ht(t,Zn):wc(t,Zn))}var Ip=new WeakMap;function Wp(t,r,e){let s=r+e,n=Ip.get(t);s!=n&&(Ip.set(t,s),t.style.background=r,t.style.borderColor=e)}var Vp=new WeakMap;function Up(t,r,e,s){let n=r+""+e,i=Vp.get(t);n!=i&&(Vp.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var Mc={passive:!0},pg={...Mc,capture:!0};function Xn(t,r,e,s){r.addEventListener(t,e,s?pg:Mc)}function $c(t,r,e,s){r.removeEventListener(t,e,Mc)}fi&&vc();function hs(t,r,e,s){let n;e=e||0,s=s||r.length-1;let i=s<=2147483647;for(;s-e>1;)n=i?e+s>>1:Yt((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function fh(t){return(e,s,n)=>{let i=-1,l=-1;for(let c=s;c<=n;c++)if(t(e[c])){i=c;break}for(let c=n;c>=s;c--)if(t(e[c])){l=c;break}return[i,l]}}var mh=t=>t!=null,bh=t=>t!=null&&t>0,Fl=fh(mh),hg=fh(bh);function fg(t,r,e,s=0,n=!1){let i=n?hg:Fl,l=n?bh:mh;[r,e]=i(t,r,e);let c=t[r],d=t[r];if(r>-1)if(s==1)c=t[r],d=t[e];else if(s==-1)c=t[e],d=t[r];else for(let m=r;m<=e;m++){let v=t[m];l(v)&&(v<c?c=v:v>d&&(d=v))}return[c??xe,d??-xe]}function Bl(t,r,e,s){let n=Fp(t),i=Fp(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?zs:gh,c=n==1?Yt:ts,d=i==1?ts:Yt,m=c(l(et(t))),v=d(l(et(r))),b=ui(e,m),w=ui(e,v);return e==10&&(m<0&&(b=Ee(b,-m)),v<0&&(w=Ee(w,-v))),s||e==2?(t=b*n,r=w*i):(t=$h(t,b),r=ql(r,w)),[t,r]}function Nc(t,r,e,s){let n=Bl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var Oc=.1,Hp={mode:3,pad:Oc},wo={pad:0,soft:null,mode:0},mg={min:wo,max:wo};function Hl(t,r,e,s){return jl(e)?Yp(t,r,e):(wo.pad=e,wo.soft=s?0:null,wo.mode=s?3:0,Yp(t,r,mg))}function ge(t,r){return t??r}function bg(t,r,e){for(r=ge(r,0),e=ge(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function Yp(t,r,e){let s=e.min,n=e.max,i=ge(s.pad,0),l=ge(n.pad,0),c=ge(s.hard,-xe),d=ge(n.hard,xe),m=ge(s.soft,xe),v=ge(n.soft,-xe),b=ge(s.mode,0),w=ge(n.mode,0),A=r-t,M=zs(A),S=Tt(et(t),et(r)),Y=zs(S),F=et(Y-M);(A<1e-24||F>10)&&(A=0,(t==0||r==0)&&(A=1e-24,b==2&&m!=xe&&(i=0),w==2&&v!=-xe&&(l=0)));let E=A||S||1e3,B=zs(E),O=ui(10,Yt(B)),ee=E*(A==0?t==0?.1:1:i),V=Ee($h(t-ee,O/10),24),le=t>=m&&(b==1||b==3&&V<=m||b==2&&V>=m)?m:xe,re=Tt(c,V<le&&t>=le?le:fs(le,V)),de=E*(A==0?r==0?.1:1:l),ne=Ee(ql(r+de,O/10),24),C=r<=v&&(w==1||w==3&&ne>=v||w==2&&ne<=v)?v:-xe,oe=fs(d,ne>C&&r<=C?C:Tt(C,ne));return re==oe&&re==0&&(oe=100),[re,oe]}var gg=new Intl.NumberFormat(fi?dg.language:"en-US"),Pc=t=>gg.format(t),Ft=Math,Vl=Ft.PI,et=Ft.abs,Yt=Ft.floor,Xe=Ft.round,ts=Ft.ceil,fs=Ft.min,Tt=Ft.max,ui=Ft.pow,Fp=Ft.sign,zs=Ft.log10,gh=Ft.log2,yg=(t,r=1)=>Ft.sinh(t)*r,fc=(t,r=1)=>Ft.asinh(t/r),xe=1/0;function Bp(t){return(zs((t^t>>31)-(t>>31))|0)+1}function kc(t,r,e){return fs(Tt(t,r),e)}function yh(t){return typeof t=="function"}function pe(t){return yh(t)?t:()=>t}var vg=()=>{},vh=t=>t,wh=(t,r)=>r,wg=t=>null,qp=t=>!0,jp=(t,r)=>t==r,$g=/\.\d*?(?=9{6,}|0{6,})/gm,er=t=>{if(Sh(t)||yn.has(t))return t;let r=`${t}`,e=r.match($g);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,i]=r.split("e");return+`${er(n)}e${i}`}return Ee(t,s)};function Jn(t,r){return er(Ee(er(t/r))*r)}function ql(t,r){return er(ts(er(t/r))*r)}function $h(t,r){return er(Yt(er(t/r))*r)}function Ee(t,r=0){if(Sh(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return Xe(s)/e}var yn=new Map;function kh(t){return((""+t).split(".")[1]||"").length}function ko(t,r,e,s){let n=[],i=s.map(kh);for(let l=r;l<e;l++){let c=et(l),d=Ee(ui(t,l),c);for(let m=0;m<s.length;m++){let v=t==10?+`${s[m]}e${l}`:s[m]*d,b=(l>=0?0:c)+(l>=i[m]?0:i[m]),w=t==10?v:Ee(v,b);n.push(w),yn.set(w,b)}}return n}var $o={},Cc=[],di=[null,null],gn=Array.isArray,Sh=Number.isInteger,kg=t=>t===void 0;function zp(t){return typeof t=="string"}function jl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function Sg(t){return t!=null&&typeof t=="object"}var Tg=Object.getPrototypeOf(Uint8Array),Th="__proto__";function pi(t,r=jl){let e;if(gn(t)){let s=t.find(n=>n!=null);if(gn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=pi(t[n],r)}else e=t.slice()}else if(t instanceof Tg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Th&&(e[s]=pi(t[s],r))}else e=t;return e}function Ke(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Th&&(jl(t[n])?Ke(t[n],pi(s[n])):t[n]=pi(s[n]))}return t}var _g=0,xg=1,Eg=2;function Ag(t,r,e){for(let s=0,n,i=-1;s<r.length;s++){let l=r[s];if(l>i){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[i=n++]=null}}}function Rg(t,r){if(Og(t)){let l=t[0].slice();for(let c=1;c<t.length;c++)l.push(...t[c].slice(1));return Pg(l[0])||(l=Ng(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let d=t[l][0],m=d.length;for(let v=0;v<m;v++)e.add(d[v])}let s=[Array.from(e).sort((l,c)=>l-c)],n=s[0].length,i=new Map;for(let l=0;l<n;l++)i.set(s[0][l],l);for(let l=0;l<t.length;l++){let c=t[l],d=c[0];for(let m=1;m<c.length;m++){let v=c[m],b=Array(n).fill(void 0),w=r?r[l][m]:xg,A=[];for(let M=0;M<v.length;M++){let S=v[M],Y=i.get(d[M]);S===null?w!=_g&&(b[Y]=S,w==Eg&&A.push(Y)):b[Y]=S}Ag(b,A,n),s.push(b)}}return s}var Mg=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Ng(t){let r=t[0],e=r.length,s=Array(e);for(let i=0;i<s.length;i++)s[i]=i;s.sort((i,l)=>r[i]-r[l]);let n=[];for(let i=0;i<t.length;i++){let l=t[i],c=Array(e);for(let d=0;d<e;d++)c[d]=l[s[d]];n.push(c)}return n}function Og(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let i=0;i<e;i++)if(n[i]!=r[i])return!1}}return!0}function Pg(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let i=Tt(1,Yt((n-s+1)/r));for(let l=t[s],c=s+i;c<=n;c+=i){let d=t[c];if(d!=null){if(d<=l)return!1;l=d}}return!0}var _h=["January","February","March","April","May","June","July","August","September","October","November","December"],xh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Eh(t){return t.slice(0,3)}var Cg=xh.map(Eh),Lg=_h.map(Eh),Dg={MMMM:_h,MMM:Lg,WWWW:xh,WWW:Cg};function bo(t){return(t<10?"0":"")+t}function Ig(t){return(t<10?"00":t<100?"0":"")+t}var Wg={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>bo(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>bo(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>bo(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>bo(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>bo(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Ig(t.getMilliseconds())};function Lc(t,r){r=r||Dg;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Wg[n[1]]:n[0]);return i=>{let l="";for(let c=0;c<e.length;c++)l+=typeof e[c]=="string"?e[c]:e[c](i,r);return l}}var Vg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Ug(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Vg?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Ah=t=>t%1==0,Yl=[1,2,2.5,5],Hg=ko(10,-32,0,Yl),Rh=ko(10,0,32,Yl),Yg=Rh.filter(Ah),Qn=Hg.concat(Rh),Dc=`
`,Mh="{YYYY}",Kp=Dc+Mh,Nh="{M}/{D}",vo=Dc+Nh,Il=vo+"/{YY}",Oh="{aa}",Fg="{h}:{mm}",ai=Fg+Oh,Gp=Dc+ai,Jp=":{ss}",$e=null;function Ph(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,i=n*30,l=n*365,d=(t==1?ko(10,0,3,Yl).filter(Ah):ko(10,-3,0,Yl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,i,i*2,i*3,i*4,i*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),m=[[l,Mh,$e,$e,$e,$e,$e,$e,1],[n*28,"{MMM}",Kp,$e,$e,$e,$e,$e,1],[n,Nh,Kp,$e,$e,$e,$e,$e,1],[s,"{h}"+Oh,Il,$e,vo,$e,$e,$e,1],[e,ai,Il,$e,vo,$e,$e,$e,1],[r,Jp,Il+" "+ai,$e,vo+" "+ai,$e,Gp,$e,1],[t,Jp+".{fff}",Il+" "+ai,$e,vo+" "+ai,$e,Gp,$e,1]];function v(b){return(w,A,M,S,Y,F)=>{let E=[],B=Y>=l,O=Y>=i&&Y<l,ee=b(M),V=Ee(ee*t,3),le=mc(ee.getFullYear(),B?0:ee.getMonth(),O||B?1:ee.getDate()),re=Ee(le*t,3);if(O||B){let de=O?Y/i:0,ne=B?Y/l:0,C=V==re?V:Ee(mc(le.getFullYear()+ne,le.getMonth()+de,1)*t,3),oe=new Date(Xe(C/t)),q=oe.getFullYear(),te=oe.getMonth();for(let G=0;C<=S;G++){let he=mc(q+ne*G,te+de*G,1),K=he-b(Ee(he*t,3));C=Ee((+he+K)*t,3),C<=S&&E.push(C)}}else{let de=Y>=n?n:Y,ne=Yt(M)-Yt(V),C=re+ne+ql(V-re,de);E.push(C);let oe=b(C),q=oe.getHours()+oe.getMinutes()/e+oe.getSeconds()/s,te=Y/s,G=w.axes[A]._space,he=F/G;for(;C=Ee(C+Y,t==1?0:3),!(C>S);)if(te>1){let K=Yt(Ee(q+te,6))%24,me=b(C).getHours()-K;me>1&&(me=-1),C-=me*s,q=(q+te)%24;let ke=E[E.length-1];Ee((C-ke)/Y,3)*he>=.7&&E.push(C)}else E.push(C)}return E}}return[d,m,v]}var[Bg,qg,jg]=Ph(1),[zg,Kg,Gg]=Ph(.001);ko(2,-53,53,[1]);function Qp(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function Zp(t,r){return(e,s,n,i,l)=>{let c=r.find(M=>l>=M[0])||r[r.length-1],d,m,v,b,w,A;return s.map(M=>{let S=t(M),Y=S.getFullYear(),F=S.getMonth(),E=S.getDate(),B=S.getHours(),O=S.getMinutes(),ee=S.getSeconds(),V=Y!=d&&c[2]||F!=m&&c[3]||E!=v&&c[4]||B!=b&&c[5]||O!=w&&c[6]||ee!=A&&c[7]||c[1];return d=Y,m=F,v=E,b=B,w=O,A=ee,V(S)})}}function Jg(t,r){let e=Lc(r);return(s,n,i,l,c)=>n.map(d=>e(t(d)))}function mc(t,r,e){return new Date(t,r,e)}function Xp(t,r){return r(t)}var Qg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function eh(t,r){return(e,s,n,i)=>i==null?Rc:r(t(s))}function Zg(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function Xg(t,r){return t.series[r].fill(t,r)}var ey={show:!0,live:!0,isolate:!1,mount:vg,markers:{show:!0,width:2,stroke:Zg,fill:Xg,dash:"solid"},idx:null,idxs:null,values:[]};function ty(t,r){let e=t.cursor.points,s=es(),n=e.size(t,r);Le(s,go,n),Le(s,yo,n);let i=n/-2;Le(s,"marginLeft",i),Le(s,"marginTop",i);let l=e.width(t,r,n);return l&&Le(s,"borderWidth",l),s}function sy(t,r){let e=t.series[r].points;return e._fill||e._stroke}function ny(t,r){let e=t.series[r].points;return e._stroke||e._fill}function ry(t,r){return t.series[r].points.size}var bc=[0,0];function iy(t,r,e){return bc[0]=r,bc[1]=e,bc}function Wl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function gc(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var oy={show:!0,x:!0,y:!0,lock:!1,move:iy,points:{one:!1,show:ty,size:ry,width:0,stroke:ny,fill:sy},bind:{mousedown:Wl,mouseup:Wl,click:Wl,dblclick:Wl,mousemove:gc,mouseleave:gc,mouseenter:gc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Ch={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Ic=Ke({},Ch,{filter:wh}),Lh=Ke({},Ic,{size:10}),Dh=Ke({},Ch,{show:!1}),Wc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Ih="bold "+Wc,Wh=1.5,th={show:!0,scale:"x",stroke:Ac,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ih,side:2,grid:Ic,ticks:Lh,border:Dh,font:Wc,lineGap:Wh,rotate:0},ly="Value",ay="Time",sh={show:!0,scale:"x",auto:!1,sorted:1,min:xe,max:-xe,idxs:[]};function cy(t,r,e,s,n){return r.map(i=>i==null?"":Pc(i))}function uy(t,r,e,s,n,i,l){let c=[],d=yn.get(n)||0;e=l?e:Ee(ql(e,n),d);for(let m=e;m<=s;m=Ee(m+n,d))c.push(Object.is(m,-0)?0:m);return c}function Sc(t,r,e,s,n,i,l){let c=[],d=t.scales[t.axes[r].scale].log,m=d==10?zs:gh,v=Yt(m(e));n=ui(d,v),d==10&&(n=Qn[hs(n,Qn)]);let b=e,w=n*d;d==10&&(w=Qn[hs(w,Qn)]);do c.push(b),b=b+n,d==10&&!yn.has(b)&&(b=Ee(b,yn.get(n))),b>=w&&(n=b,w=n*d,d==10&&(w=Qn[hs(w,Qn)]));while(b<=s);return c}function dy(t,r,e,s,n,i,l){let d=t.scales[t.axes[r].scale].asinh,m=s>d?Sc(t,r,Tt(d,e),s,n):[d],v=s>=0&&e<=0?[0]:[];return(e<-d?Sc(t,r,Tt(d,-s),-e,n):[d]).reverse().map(w=>-w).concat(v,m)}var Vh=/./,py=/[12357]/,hy=/[125]/,nh=/1/,Tc=(t,r,e,s)=>t.map((n,i)=>r==4&&n==0||i%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function fy(t,r,e,s,n){let i=t.axes[e],l=i.scale,c=t.scales[l],d=t.valToPos,m=i._space,v=d(10,l),b=d(9,l)-v>=m?Vh:d(7,l)-v>=m?py:d(5,l)-v>=m?hy:nh;if(b==nh){let w=et(d(1,l)-v);if(w<m)return Tc(r.slice().reverse(),c.distr,b,ts(m/w)).reverse()}return Tc(r,c.distr,b,1)}function my(t,r,e,s,n){let i=t.axes[e],l=i.scale,c=i._space,d=t.valToPos,m=et(d(1,l)-d(2,l));return m<c?Tc(r.slice().reverse(),3,Vh,ts(c/m)).reverse():r}function by(t,r,e,s){return s==null?Rc:r==null?"":Pc(r)}var rh={show:!0,scale:"y",stroke:Ac,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ih,side:3,grid:Ic,ticks:Lh,border:Dh,font:Wc,lineGap:Wh,rotate:0};function gy(t,r){let e=3+(t||1)*2;return Ee(e*r,3)}function yy(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],i=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),c=et(l-i),d=t.series[r],m=c/(d.points.space*ve);return s[1]-s[0]<=m}var ih={scale:null,auto:!0,sorted:0,min:xe,max:-xe},Uh=(t,r,e,s,n)=>n,oh={show:!0,auto:!0,sorted:0,gaps:Uh,alpha:1,facets:[Ke({},ih,{scale:"x"}),Ke({},ih,{scale:"y"})]},lh={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Uh,alpha:1,points:{show:yy,filter:null},values:null,min:xe,max:-xe,idxs:[],path:null,clip:null};function vy(t,r,e,s,n){return e/10}var Hh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},wy=Ke({},Hh,{time:!1,ori:1}),ah={};function Yh(t,r){let e=ah[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,i,l,c,d,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,i,l,c,d,m)}},t!=null&&(ah[t]=e)),e}var hi=1,_c=2;function tr(t,r,e){let s=t.mode,n=t.series[r],i=s==2?t._data[r]:t._data,l=t.scales,c=t.bbox,d=i[0],m=s==2?i[1]:i[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],b=s==2?l[n.facets[1].scale]:l[n.scale],w=c.left,A=c.top,M=c.width,S=c.height,Y=t.valToPosH,F=t.valToPosV;return v.ori==0?e(n,d,m,v,b,Y,F,w,A,M,S,Kl,mi,Jl,Bh,jh):e(n,d,m,v,b,F,Y,A,w,S,M,Gl,bi,Hc,qh,zh)}function Vc(t,r){let e=0,s=0,n=ge(t.bands,Cc);for(let i=0;i<n.length;i++){let l=n[i];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function $y(t,r,e,s,n){let i=t.mode,l=t.series[r],c=i==2?l.facets[1].scale:l.scale,d=t.scales[c];return n==-1?d.min:n==1?d.max:d.distr==3?d.dir==1?d.min:d.max:0}function Ks(t,r,e,s,n,i){return tr(t,r,(l,c,d,m,v,b,w,A,M,S,Y)=>{let F=l.pxRound,E=m.dir*(m.ori==0?1:-1),B=m.ori==0?mi:bi,O,ee;E==1?(O=e,ee=s):(O=s,ee=e);let V=F(b(c[O],m,S,A)),le=F(w(d[O],v,Y,M)),re=F(b(c[ee],m,S,A)),de=F(w(i==1?v.max:v.min,v,Y,M)),ne=new Path2D(n);return B(ne,re,de),B(ne,V,de),B(ne,V,le),ne})}function zl(t,r,e,s,n,i){let l=null;if(t.length>0){l=new Path2D;let c=r==0?Jl:Hc,d=e;for(let b=0;b<t.length;b++){let w=t[b];if(w[1]>w[0]){let A=w[0]-d;A>0&&c(l,d,s,A,s+i),d=w[1]}}let m=e+n-d,v=10;m>0&&c(l,d,s-v/2,m,s+i+v)}return l}function ky(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function Uc(t,r,e,s,n,i,l){let c=[],d=t.length;for(let m=n==1?e:s;m>=e&&m<=s;m+=n)if(r[m]===null){let b=m,w=m;if(n==1)for(;++m<=s&&r[m]===null;)w=m;else for(;--m>=e&&r[m]===null;)w=m;let A=i(t[b]),M=w==b?A:i(t[w]),S=b-n;A=l<=0&&S>=0&&S<d?i(t[S]):A;let F=w+n;M=l>=0&&F>=0&&F<d?i(t[F]):M,M>=A&&c.push([A,M])}return c}function ch(t){return t==0?vh:t==1?Xe:r=>Jn(r,t)}function Fh(t){let r=t==0?Kl:Gl,e=t==0?(n,i,l,c,d,m)=>{n.arcTo(i,l,c,d,m)}:(n,i,l,c,d,m)=>{n.arcTo(l,i,d,c,m)},s=t==0?(n,i,l,c,d)=>{n.rect(i,l,c,d)}:(n,i,l,c,d)=>{n.rect(l,i,d,c)};return(n,i,l,c,d,m=0,v=0)=>{m==0&&v==0?s(n,i,l,c,d):(m=fs(m,c/2,d/2),v=fs(v,c/2,d/2),r(n,i+m,l),e(n,i+c,l,i+c,l+d,m),e(n,i+c,l+d,i,l+d,v),e(n,i,l+d,i,l,v),e(n,i,l,i+c,l,m),n.closePath())}}var Kl=(t,r,e)=>{t.moveTo(r,e)},Gl=(t,r,e)=>{t.moveTo(e,r)},mi=(t,r,e)=>{t.lineTo(r,e)},bi=(t,r,e)=>{t.lineTo(e,r)},Jl=Fh(0),Hc=Fh(1),Bh=(t,r,e,s,n,i)=>{t.arc(r,e,s,n,i)},qh=(t,r,e,s,n,i)=>{t.arc(e,r,s,n,i)},jh=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(r,e,s,n,i,l)},zh=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(e,r,n,s,l,i)};function Kh(t){return(r,e,s,n,i)=>tr(r,e,(l,c,d,m,v,b,w,A,M,S,Y)=>{let{pxRound:F,points:E}=l,B,O;m.ori==0?(B=Kl,O=Bh):(B=Gl,O=qh);let ee=Ee(E.width*ve,3),V=(E.size-E.width)/2*ve,le=Ee(V*2,3),re=new Path2D,de=new Path2D,{left:ne,top:C,width:oe,height:q}=r.bbox;Jl(de,ne-le,C-le,oe+le*2,q+le*2);let te=G=>{if(d[G]!=null){let he=F(b(c[G],m,S,A)),K=F(w(d[G],v,Y,M));B(re,he+V,K),O(re,he,K,V,0,Vl*2)}};if(i)i.forEach(te);else for(let G=s;G<=n;G++)te(G);return{stroke:ee>0?re:null,fill:re,clip:de,flags:hi|_c}})}function Gh(t){return(r,e,s,n,i,l)=>{s!=n&&(i!=s&&l!=s&&t(r,e,s),i!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var Sy=Gh(mi),Ty=Gh(bi);function Jh(t){let r=ge(t?.alignGaps,0);return(e,s,n,i)=>tr(e,s,(l,c,d,m,v,b,w,A,M,S,Y)=>{[n,i]=Fl(d,n,i);let F=l.pxRound,E=q=>F(b(q,m,S,A)),B=q=>F(w(q,v,Y,M)),O,ee;m.ori==0?(O=mi,ee=Sy):(O=bi,ee=Ty);let V=m.dir*(m.ori==0?1:-1),le={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:hi},re=le.stroke,de=!1;if(i-n>=S*4){let q=j=>e.posToVal(j,m.key,!0),te=null,G=null,he,K,Et,De=E(c[V==1?n:i]),me=E(c[n]),ke=E(c[i]),ae=q(V==1?me+1:ke-1);for(let j=V==1?n:i;j>=n&&j<=i;j+=V){let Ge=c[j],Ie=(V==1?Ge<ae:Ge>ae)?De:E(Ge),we=d[j];Ie==De?we!=null?(K=we,te==null?(O(re,Ie,B(K)),he=te=G=K):K<te?te=K:K>G&&(G=K)):we===null&&(de=!0):(te!=null&&ee(re,De,B(te),B(G),B(he),B(K)),we!=null?(K=we,O(re,Ie,B(K)),te=G=he=K):(te=G=null,we===null&&(de=!0)),De=Ie,ae=q(De+V))}te!=null&&te!=G&&Et!=De&&ee(re,De,B(te),B(G),B(he),B(K))}else for(let q=V==1?n:i;q>=n&&q<=i;q+=V){let te=d[q];te===null?de=!0:te!=null&&O(re,E(c[q]),B(te))}let[C,oe]=Vc(e,s);if(l.fill!=null||C!=0){let q=le.fill=new Path2D(re),te=l.fillTo(e,s,l.min,l.max,C),G=B(te),he=E(c[n]),K=E(c[i]);V==-1&&([K,he]=[he,K]),O(q,K,G),O(q,he,G)}if(!l.spanGaps){let q=[];de&&q.push(...Uc(c,d,n,i,V,E,r)),le.gaps=q=l.gaps(e,s,n,i,q),le.clip=zl(q,m.ori,A,M,S,Y)}return oe!=0&&(le.band=oe==2?[Ks(e,s,n,i,re,-1),Ks(e,s,n,i,re,1)]:Ks(e,s,n,i,re,oe)),le})}function _y(t){let r=ge(t.align,1),e=ge(t.ascDesc,!1),s=ge(t.alignGaps,0),n=ge(t.extend,!1);return(i,l,c,d)=>tr(i,l,(m,v,b,w,A,M,S,Y,F,E,B)=>{[c,d]=Fl(b,c,d);let O=m.pxRound,{left:ee,width:V}=i.bbox,le=me=>O(M(me,w,E,Y)),re=me=>O(S(me,A,B,F)),de=w.ori==0?mi:bi,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:hi},C=ne.stroke,oe=w.dir*(w.ori==0?1:-1),q=re(b[oe==1?c:d]),te=le(v[oe==1?c:d]),G=te,he=te;n&&r==-1&&(he=ee,de(C,he,q)),de(C,te,q);for(let me=oe==1?c:d;me>=c&&me<=d;me+=oe){let ke=b[me];if(ke==null)continue;let ae=le(v[me]),j=re(ke);r==1?de(C,ae,q):de(C,G,j),de(C,ae,j),q=j,G=ae}let K=G;n&&r==1&&(K=ee+V,de(C,K,q));let[Et,De]=Vc(i,l);if(m.fill!=null||Et!=0){let me=ne.fill=new Path2D(C),ke=m.fillTo(i,l,m.min,m.max,Et),ae=re(ke);de(me,K,ae),de(me,he,ae)}if(!m.spanGaps){let me=[];me.push(...Uc(v,b,c,d,oe,le,s));let ke=m.width*ve/2,ae=e||r==1?ke:-ke,j=e||r==-1?-ke:ke;me.forEach(Ge=>{Ge[0]+=ae,Ge[1]+=j}),ne.gaps=me=m.gaps(i,l,c,d,me),ne.clip=zl(me,w.ori,Y,F,E,B)}return De!=0&&(ne.band=De==2?[Ks(i,l,c,d,C,-1),Ks(i,l,c,d,C,1)]:Ks(i,l,c,d,C,De)),ne})}function uh(t,r,e,s,n,i,l=xe){if(t.length>1){let c=null;for(let d=0,m=1/0;d<t.length;d++)if(r[d]!==void 0){if(c!=null){let v=et(t[d]-t[c]);v<m&&(m=v,l=et(e(t[d],s,n,i)-e(t[c],s,n,i)))}c=d}}return l}function xy(t){t=t||$o;let r=ge(t.size,[.6,xe,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let i=pe(n),l=1-r[0],c=ge(r[1],xe),d=ge(r[2],1),m=ge(t.disp,$o),v=ge(t.each,A=>{}),{fill:b,stroke:w}=m;return(A,M,S,Y)=>tr(A,M,(F,E,B,O,ee,V,le,re,de,ne,C)=>{let oe=F.pxRound,q=e,te=s*ve,G=c*ve,he=d*ve,K,Et;O.ori==0?[K,Et]=i(A,M):[Et,K]=i(A,M);let De=O.dir*(O.ori==0?1:-1),me=O.ori==0?Jl:Hc,ke=O.ori==0?v:(W,Ae,Je,kr,Mn,vs,Nn)=>{v(W,Ae,Je,Mn,kr,Nn,vs)},ae=ge(A.bands,Cc).find(W=>W.series[0]==M),j=ae!=null?ae.dir:0,Ge=F.fillTo(A,M,F.min,F.max,j),yt=oe(le(Ge,ee,C,de)),Ie,we,rs,Ct=ne,He=oe(F.width*ve),ys=!1,Ws=null,qt=null,Xs=null,vr=null;b!=null&&(He==0||w!=null)&&(ys=!0,Ws=b.values(A,M,S,Y),qt=new Map,new Set(Ws).forEach(W=>{W!=null&&qt.set(W,new Path2D)}),He>0&&(Xs=w.values(A,M,S,Y),vr=new Map,new Set(Xs).forEach(W=>{W!=null&&vr.set(W,new Path2D)})));let{x0:wr,size:Vi}=m;if(wr!=null&&Vi!=null){q=1,E=wr.values(A,M,S,Y),wr.unit==2&&(E=E.map(Je=>A.posToVal(re+Je*ne,O.key,!0)));let W=Vi.values(A,M,S,Y);Vi.unit==2?we=W[0]*ne:we=V(W[0],O,ne,re)-V(0,O,ne,re),Ct=uh(E,B,V,O,ne,re,Ct),rs=Ct-we+te}else Ct=uh(E,B,V,O,ne,re,Ct),rs=Ct*l+te,we=Ct-rs;rs<1&&(rs=0),He>=we/2&&(He=0),rs<5&&(oe=vh);let Go=rs>0,An=Ct-rs-(Go?He:0);we=oe(kc(An,he,G)),Ie=(q==0?we/2:q==De?0:we)-q*De*((q==0?te/2:0)+(Go?He/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},$r=ys?null:new Path2D,Vs=null;if(ae!=null)Vs=A.data[ae.series[1]];else{let{y0:W,y1:Ae}=m;W!=null&&Ae!=null&&(B=Ae.values(A,M,S,Y),Vs=W.values(A,M,S,Y))}let Rn=K*we,ie=Et*we;for(let W=De==1?S:Y;W>=S&&W<=Y;W+=De){let Ae=B[W];if(Ae==null)continue;if(Vs!=null){let At=Vs[W]??0;if(Ae-At==0)continue;yt=le(At,ee,C,de)}let Je=O.distr!=2||m!=null?E[W]:W,kr=V(Je,O,ne,re),Mn=le(ge(Ae,Ge),ee,C,de),vs=oe(kr-Ie),Nn=oe(Tt(Mn,yt)),Lt=oe(fs(Mn,yt)),jt=Nn-Lt;if(Ae!=null){let At=Ae<0?ie:Rn,is=Ae<0?Rn:ie;ys?(He>0&&Xs[W]!=null&&me(vr.get(Xs[W]),vs,Lt+Yt(He/2),we,Tt(0,jt-He),At,is),Ws[W]!=null&&me(qt.get(Ws[W]),vs,Lt+Yt(He/2),we,Tt(0,jt-He),At,is)):me($r,vs,Lt+Yt(He/2),we,Tt(0,jt-He),At,is),ke(A,M,W,vs-He/2,Lt,we+He,jt)}}return He>0?vt.stroke=ys?vr:$r:ys||(vt._fill=F.width==0?F._fill:F._stroke??F._fill,vt.width=0),vt.fill=ys?qt:$r,vt})}function Ey(t,r){let e=ge(r?.alignGaps,0);return(s,n,i,l)=>tr(s,n,(c,d,m,v,b,w,A,M,S,Y,F)=>{[i,l]=Fl(m,i,l);let E=c.pxRound,B=K=>E(w(K,v,Y,M)),O=K=>E(A(K,b,F,S)),ee,V,le;v.ori==0?(ee=Kl,le=mi,V=jh):(ee=Gl,le=bi,V=zh);let re=v.dir*(v.ori==0?1:-1),de=B(d[re==1?i:l]),ne=de,C=[],oe=[];for(let K=re==1?i:l;K>=i&&K<=l;K+=re)if(m[K]!=null){let De=d[K],me=B(De);C.push(ne=me),oe.push(O(m[K]))}let q={stroke:t(C,oe,ee,le,V,E),fill:null,clip:null,band:null,gaps:null,flags:hi},te=q.stroke,[G,he]=Vc(s,n);if(c.fill!=null||G!=0){let K=q.fill=new Path2D(te),Et=c.fillTo(s,n,c.min,c.max,G),De=O(Et);le(K,ne,De),le(K,de,De)}if(!c.spanGaps){let K=[];K.push(...Uc(d,m,i,l,re,B,e)),q.gaps=K=c.gaps(s,n,i,l,K),q.clip=zl(K,v.ori,M,S,Y,F)}return he!=0&&(q.band=he==2?[Ks(s,n,i,l,te,-1),Ks(s,n,i,l,te,1)]:Ks(s,n,i,l,te,he)),q})}function Ay(t){return Ey(Ry,t)}function Ry(t,r,e,s,n,i){let l=t.length;if(l<2)return null;let c=new Path2D;if(e(c,t[0],r[0]),l==2)s(c,t[1],r[1]);else{let d=Array(l),m=Array(l-1),v=Array(l-1),b=Array(l-1);for(let w=0;w<l-1;w++)v[w]=r[w+1]-r[w],b[w]=t[w+1]-t[w],m[w]=v[w]/b[w];d[0]=m[0];for(let w=1;w<l-1;w++)m[w]===0||m[w-1]===0||m[w-1]>0!=m[w]>0?d[w]=0:(d[w]=3*(b[w-1]+b[w])/((2*b[w]+b[w-1])/m[w-1]+(b[w]+2*b[w-1])/m[w]),isFinite(d[w])||(d[w]=0));d[l-1]=m[l-2];for(let w=0;w<l-1;w++)n(c,t[w]+b[w]/3,r[w]+d[w]*b[w]/3,t[w+1]-b[w]/3,r[w+1]-d[w+1]*b[w]/3,t[w+1],r[w+1])}return c}var xc=new Set;function dh(){for(let t of xc)t.syncRect(!0)}fi&&(Xn(cg,ci,dh),Xn(ug,ci,dh,!0),Xn(Ul,ci,()=>{tt.pxRatio=ve}));var My=Jh(),Ny=Kh();function ph(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((i,l)=>Ec(i,l,r,e))}function Oy(t,r){return t.map((e,s)=>s==0?{}:Ke({},r,e))}function Ec(t,r,e,s){return Ke({},r==0?e:s,t)}function Qh(t,r,e){return r==null?di:[r,e]}var Py=Qh;function Cy(t,r,e){return r==null?di:Hl(r,e,Oc,!0)}function Zh(t,r,e,s){return r==null?di:Bl(r,e,t.scales[s].log,!1)}var Ly=Zh;function Xh(t,r,e,s){return r==null?di:Nc(r,e,t.scales[s].log,!1)}var Dy=Xh;function Iy(t,r,e,s,n){let i=Tt(Bp(t),Bp(r)),l=r-t,c=hs(n/s*l,e);do{let d=e[c],m=s*d/l;if(m>=n&&i+(d<5?yn.get(d):0)<=17)return[d,m]}while(++c<e.length);return[0,0]}function hh(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=Xe((e=+n)*ve))+"px"),[t,r,e]}function Wy(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Ee(r[2]*ve,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function tt(t,r,e){let s={mode:ge(t.mode,1)},n=s.mode;function i(o,a,u,h){let g=a.valToPct(o);return h+u*(a.dir==-1?1-g:g)}function l(o,a,u,h){let g=a.valToPct(o);return h+u*(a.dir==-1?g:1-g)}function c(o,a,u,h){return a.ori==0?i(o,a,u,h):l(o,a,u,h)}s.valToPosH=i,s.valToPosV=l;let d=!1;s.status=0;let m=s.root=es(qb);if(t.id!=null&&(m.id=t.id),Ht(m,t.class),t.title){let o=es(Kb,m);o.textContent=t.title}let v=ps("canvas"),b=s.ctx=v.getContext("2d"),w=es(Gb,m);Xn("click",w,o=>{o.target===M&&(Me!=Pr||We!=Cr)&&ht.click(s,o)},!0);let A=s.under=es(Jb,w);w.appendChild(v);let M=s.over=es(Qb,w);t=pi(t);let S=+ge(t.pxAlign,1),Y=ch(S);(t.plugins||[]).forEach(o=>{o.opts&&(t=o.opts(s,t)||t)});let F=t.ms||.001,E=s.series=n==1?ph(t.series||[],sh,lh,!1):Oy(t.series||[null],oh),B=s.axes=ph(t.axes||[],th,rh,!0),O=s.scales={},ee=s.bands=t.bands||[];ee.forEach(o=>{o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1)});let V=n==2?E[1].facets[0].scale:E[0].scale,le={axes:jm,series:Hm},re=(t.drawOrder||["axes","series"]).map(o=>le[o]);function de(o){let a=o.distr==3?u=>zs(u>0?u:o.clamp(s,u,o.min,o.max,o.key)):o.distr==4?u=>fc(u,o.asinh):o.distr==100?u=>o.fwd(u):u=>u;return u=>{let h=a(u),{_min:g,_max:y}=o,x=y-g;return(h-g)/x}}function ne(o){let a=O[o];if(a==null){let u=(t.scales||$o)[o]||$o;if(u.from!=null){ne(u.from);let h=Ke({},O[u.from],u,{key:o});h.valToPct=de(h),O[o]=h}else{a=O[o]=Ke({},o==V?Hh:wy,u),a.key=o;let h=a.time,g=a.range,y=gn(g);if((o!=V||n==2&&!h)&&(y&&(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Hp:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Hp:{mode:1,hard:g[1],soft:g[1]}},y=!1),!y&&jl(g))){let x=g;g=(R,N,L)=>N==null?di:Hl(N,L,x)}a.range=pe(g||(h?Py:o==V?a.distr==3?Ly:a.distr==4?Dy:Qh:a.distr==3?Zh:a.distr==4?Xh:Cy)),a.auto=pe(y?!1:a.auto),a.clamp=pe(a.clamp||vy),a._min=a._max=null,a.valToPct=de(a)}}}ne("x"),ne("y"),n==1&&E.forEach(o=>{ne(o.scale)}),B.forEach(o=>{ne(o.scale)});for(let o in t.scales)ne(o);let C=O[V],oe=C.distr,q,te;C.ori==0?(Ht(m,jb),q=i,te=l):(Ht(m,zb),q=l,te=i);let G={};for(let o in O){let a=O[o];(a.min!=null||a.max!=null)&&(G[o]={min:a.min,max:a.max},a.min=a.max=null)}let he=t.tzDate||(o=>new Date(Xe(o/F))),K=t.fmtDate||Lc,Et=F==1?jg(he):Gg(he),De=Zp(he,Qp(F==1?qg:Kg,K)),me=eh(he,Xp(Qg,K)),ke=[],ae=s.legend=Ke({},ey,t.legend),j=s.cursor=Ke({},oy,{drag:{y:n==2}},t.cursor),Ge=ae.show,yt=j.show,Ie=ae.markers;ae.idxs=ke,Ie.width=pe(Ie.width),Ie.dash=pe(Ie.dash),Ie.stroke=pe(Ie.stroke),Ie.fill=pe(Ie.fill);let we,rs,Ct,He=[],ys=[],Ws,qt=!1,Xs={};if(ae.live){let o=E[1]?E[1].values:null;qt=o!=null,Ws=qt?o(s,1,0):{_:0};for(let a in Ws)Xs[a]=Rc}if(Ge)if(we=ps("table",ng,m),Ct=ps("tbody",null,we),ae.mount(s,we),qt){rs=ps("thead",null,we,Ct);let o=ps("tr",null,rs);ps("th",null,o);for(var vr in Ws)ps("th",Ap,o).textContent=vr}else Ht(we,ig),ae.live&&Ht(we,rg);let wr={show:!0},Vi={show:!1};function Go(o,a){if(a==0&&(qt||!ae.live||n==2))return di;let u=[],h=ps("tr",og,Ct,Ct.childNodes[a]);Ht(h,o.class),o.show||Ht(h,Zn);let g=ps("th",null,h);if(Ie.show){let R=es(lg,g);if(a>0){let N=Ie.width(s,a);N&&(R.style.border=N+"px "+Ie.dash(s,a)+" "+Ie.stroke(s,a)),R.style.background=Ie.fill(s,a)}}let y=es(Ap,g);o.label instanceof HTMLElement?y.appendChild(o.label):y.textContent=o.label,a>0&&(Ie.show||(y.style.color=o.width>0?Ie.stroke(s,a):Ie.fill(s,a)),vt("click",g,R=>{if(j._lock)return;Pn(R);let N=E.indexOf(o);if((R.ctrlKey||R.metaKey)!=ae.isolate){let L=E.some((I,U)=>U>0&&U!=N&&I.show);E.forEach((I,U)=>{U>0&&$s(U,L?U==N?wr:Vi:wr,!0,qe.setSeries)})}else $s(N,{show:!o.show},!0,qe.setSeries)},!1),Tr&&vt(Op,g,R=>{j._lock||(Pn(R),$s(E.indexOf(o),Dr,!0,qe.setSeries))},!1));for(var x in Ws){let R=ps("td",ag,h);R.textContent="--",u.push(R)}return[h,u]}let An=new Map;function vt(o,a,u,h=!0){let g=An.get(a)||{},y=j.bind[o](s,a,u,h);y&&(Xn(o,a,g[o]=y),An.set(a,g))}function $r(o,a,u){let h=An.get(a)||{};for(let g in h)(o==null||g==o)&&($c(g,a,h[g]),delete h[g]);o==null&&An.delete(a)}let Vs=0,Rn=0,ie=0,W=0,Ae=0,Je=0,kr=Ae,Mn=Je,vs=ie,Nn=W,Lt=0,jt=0,At=0,is=0;s.bbox={};let ga=!1,Jo=!1,Sr=!1,On=!1,Qo=!1,zt=!1;function ya(o,a,u){(u||o!=s.width||a!=s.height)&&mu(o,a),Rr(!1),Sr=!0,Jo=!0,Mr()}function mu(o,a){s.width=Vs=ie=o,s.height=Rn=W=a,Ae=Je=0,Cm(),Lm();let u=s.bbox;Lt=u.left=Jn(Ae*ve,.5),jt=u.top=Jn(Je*ve,.5),At=u.width=Jn(ie*ve,.5),is=u.height=Jn(W*ve,.5)}let Nm=3;function Om(){let o=!1,a=0;for(;!o;){a++;let u=Bm(a),h=qm(a);o=a==Nm||u&&h,o||(mu(s.width,s.height),Jo=!0)}}function Pm({width:o,height:a}){ya(o,a)}s.setSize=Pm;function Cm(){let o=!1,a=!1,u=!1,h=!1;B.forEach((g,y)=>{if(g.show&&g._show){let{side:x,_size:R}=g,N=x%2,L=g.label!=null?g.labelSize:0,I=R+L;I>0&&(N?(ie-=I,x==3?(Ae+=I,h=!0):u=!0):(W-=I,x==0?(Je+=I,o=!0):a=!0))}}),Cn[0]=o,Cn[1]=u,Cn[2]=a,Cn[3]=h,ie-=en[1]+en[3],Ae+=en[3],W-=en[2]+en[0],Je+=en[0]}function Lm(){let o=Ae+ie,a=Je+W,u=Ae,h=Je;function g(y,x){switch(y){case 1:return o+=x,o-x;case 2:return a+=x,a-x;case 3:return u-=x,u+x;case 0:return h-=x,h+x}}B.forEach((y,x)=>{if(y.show&&y._show){let R=y.side;y._pos=g(R,y._size),y.label!=null&&(y._lpos=g(R,y.labelSize))}})}if(j.dataIdx==null){let o=j.hover,a=o.skip=new Set(o.skip??[]);a.add(void 0);let u=o.prox=pe(o.prox),h=o.bias??=0;j.dataIdx=(g,y,x,R)=>{if(y==0)return x;let N=x,L=u(g,y,x,R)??xe,I=L>=0&&L<xe,U=C.ori==0?ie:W,se=j.left,ye=r[0],be=r[y];if(a.has(be[x])){N=null;let ce=null,J=null,z;if(h==0||h==-1)for(z=x;ce==null&&z-- >0;)a.has(be[z])||(ce=z);if(h==0||h==1)for(z=x;J==null&&z++<be.length;)a.has(be[z])||(J=z);if(ce!=null||J!=null)if(I){let Oe=ce==null?-1/0:q(ye[ce],C,U,0),Ye=J==null?1/0:q(ye[J],C,U,0),lt=se-Oe,Se=Ye-se;lt<=Se?lt<=L&&(N=ce):Se<=L&&(N=J)}else N=J==null?ce:ce==null?J:x-ce<=J-x?ce:J}else I&&et(se-q(ye[x],C,U,0))>L&&(N=null);return N}}let Pn=o=>{j.event=o};j.idxs=ke,j._lock=!1;let ft=j.points;ft.show=pe(ft.show),ft.size=pe(ft.size),ft.stroke=pe(ft.stroke),ft.width=pe(ft.width),ft.fill=pe(ft.fill);let ws=s.focus=Ke({},t.focus||{alpha:.3},j.focus),Tr=ws.prox>=0,_r=Tr&&ft.one,Kt=[],xr=[],Er=[];function bu(o,a){let u=ft.show(s,a);if(u instanceof HTMLElement)return Ht(u,sg),Ht(u,o.class),Cs(u,-10,-10,ie,W),M.insertBefore(u,Kt[a]),u}function gu(o,a){if(n==1||a>0){let u=n==1&&O[o.scale].time,h=o.value;o.value=u?zp(h)?eh(he,Xp(h,K)):h||me:h||by,o.label=o.label||(u?ay:ly)}if(_r||a>0){o.width=o.width==null?1:o.width,o.paths=o.paths||My||wg,o.fillTo=pe(o.fillTo||$y),o.pxAlign=+ge(o.pxAlign,S),o.pxRound=ch(o.pxAlign),o.stroke=pe(o.stroke||null),o.fill=pe(o.fill||null),o._stroke=o._fill=o._paths=o._focus=null;let u=gy(Tt(1,o.width),1),h=o.points=Ke({},{size:u,width:Tt(1,u*.2),stroke:o.stroke,space:u*2,paths:Ny,_stroke:null,_fill:null},o.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=o.pxAlign}if(Ge){let u=Go(o,a);He.splice(a,0,u[0]),ys.splice(a,0,u[1]),ae.values.push(null)}if(yt){ke.splice(a,0,null);let u=null;_r?a==0&&(u=bu(o,a)):a>0&&(u=bu(o,a)),Kt.splice(a,0,u),xr.splice(a,0,0),Er.splice(a,0,0)}ot("addSeries",a)}function Dm(o,a){a=a??E.length,o=n==1?Ec(o,a,sh,lh):Ec(o,a,{},oh),E.splice(a,0,o),gu(E[a],a)}s.addSeries=Dm;function Im(o){if(E.splice(o,1),Ge){ae.values.splice(o,1),ys.splice(o,1);let a=He.splice(o,1)[0];$r(null,a.firstChild),a.remove()}yt&&(ke.splice(o,1),Kt.splice(o,1)[0].remove(),xr.splice(o,1),Er.splice(o,1)),ot("delSeries",o)}s.delSeries=Im;let Cn=[!1,!1,!1,!1];function Wm(o,a){if(o._show=o.show,o.show){let u=o.side%2,h=O[o.scale];h==null&&(o.scale=u?E[1].scale:V,h=O[o.scale]);let g=h.time;o.size=pe(o.size),o.space=pe(o.space),o.rotate=pe(o.rotate),gn(o.incrs)&&o.incrs.forEach(x=>{!yn.has(x)&&yn.set(x,kh(x))}),o.incrs=pe(o.incrs||(h.distr==2?Yg:g?F==1?Bg:zg:Qn)),o.splits=pe(o.splits||(g&&h.distr==1?Et:h.distr==3?Sc:h.distr==4?dy:uy)),o.stroke=pe(o.stroke),o.grid.stroke=pe(o.grid.stroke),o.ticks.stroke=pe(o.ticks.stroke),o.border.stroke=pe(o.border.stroke);let y=o.values;o.values=gn(y)&&!gn(y[0])?pe(y):g?gn(y)?Zp(he,Qp(y,K)):zp(y)?Jg(he,y):y||De:y||cy,o.filter=pe(o.filter||(h.distr>=3&&h.log==10?fy:h.distr==3&&h.log==2?my:wh)),o.font=hh(o.font),o.labelFont=hh(o.labelFont),o._size=o.size(s,null,a,0),o._space=o._rotate=o._incrs=o._found=o._splits=o._values=null,o._size>0&&(Cn[a]=!0,o._el=es(Zb,w))}}function Ui(o,a,u,h){let[g,y,x,R]=u,N=a%2,L=0;return N==0&&(R||y)&&(L=a==0&&!g||a==2&&!x?Xe(th.size/3):0),N==1&&(g||x)&&(L=a==1&&!y||a==3&&!R?Xe(rh.size/2):0),L}let yu=s.padding=(t.padding||[Ui,Ui,Ui,Ui]).map(o=>pe(ge(o,Ui))),en=s._padding=yu.map((o,a)=>o(s,a,Cn,0)),pt,st=null,nt=null,Zo=n==1?E[0].idxs:null,os=null,Hi=!1;function vu(o,a){if(r=o??[],s.data=s._data=r,n==2){pt=0;for(let u=1;u<E.length;u++)pt+=r[u][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),os=r[0],pt=os.length;let u=r;if(oe==2){u=r.slice();let h=u[0]=Array(pt);for(let g=0;g<pt;g++)h[g]=g}s._data=r=u}if(Rr(!0),ot("setData"),oe==2&&(Sr=!0),a!==!1){let u=C;u.auto(s,Hi)?va():sn(V,u.min,u.max),On=On||j.left>=0,zt=!0,Mr()}}s.setData=vu;function va(){Hi=!0;let o,a;n==1&&(pt>0?(st=Zo[0]=0,nt=Zo[1]=pt-1,o=r[0][st],a=r[0][nt],oe==2?(o=st,a=nt):o==a&&(oe==3?[o,a]=Bl(o,o,C.log,!1):oe==4?[o,a]=Nc(o,o,C.log,!1):C.time?a=o+Xe(86400/F):[o,a]=Hl(o,a,Oc,!0))):(st=Zo[0]=o=null,nt=Zo[1]=a=null)),sn(V,o,a)}let Xo,Ar,wa,$a,ka,Sa,Ta,_a,xa,Rt;function wu(o,a,u,h,g,y){o??=Mp,u??=Cc,h??="butt",g??=Mp,y??="round",o!=Xo&&(b.strokeStyle=Xo=o),g!=Ar&&(b.fillStyle=Ar=g),a!=wa&&(b.lineWidth=wa=a),y!=ka&&(b.lineJoin=ka=y),h!=Sa&&(b.lineCap=Sa=h),u!=$a&&b.setLineDash($a=u)}function $u(o,a,u,h){a!=Ar&&(b.fillStyle=Ar=a),o!=Ta&&(b.font=Ta=o),u!=_a&&(b.textAlign=_a=u),h!=xa&&(b.textBaseline=xa=h)}function Ea(o,a,u,h,g=0){if(h.length>0&&o.auto(s,Hi)&&(a==null||a.min==null)){let y=ge(st,0),x=ge(nt,h.length-1),R=u.min==null?fg(h,y,x,g,o.distr==3):[u.min,u.max];o.min=fs(o.min,u.min=R[0]),o.max=Tt(o.max,u.max=R[1])}}let ku={min:null,max:null};function Vm(){for(let h in O){let g=O[h];G[h]==null&&(g.min==null||G[V]!=null&&g.auto(s,Hi))&&(G[h]=ku)}for(let h in O){let g=O[h];G[h]==null&&g.from!=null&&G[g.from]!=null&&(G[h]=ku)}G[V]!=null&&Rr(!0);let o={};for(let h in G){let g=G[h];if(g!=null){let y=o[h]=pi(O[h],Sg);if(g.min!=null)Ke(y,g);else if(h!=V||n==2)if(pt==0&&y.from==null){let x=y.range(s,null,null,h);y.min=x[0],y.max=x[1]}else y.min=xe,y.max=-xe}}if(pt>0){E.forEach((h,g)=>{if(n==1){let y=h.scale,x=G[y];if(x==null)return;let R=o[y];if(g==0){let N=R.range(s,R.min,R.max,y);R.min=N[0],R.max=N[1],st=hs(R.min,r[0]),nt=hs(R.max,r[0]),nt-st>1&&(r[0][st]<R.min&&st++,r[0][nt]>R.max&&nt--),h.min=os[st],h.max=os[nt]}else h.show&&h.auto&&Ea(R,x,h,r[g],h.sorted);h.idxs[0]=st,h.idxs[1]=nt}else if(g>0&&h.show&&h.auto){let[y,x]=h.facets,R=y.scale,N=x.scale,[L,I]=r[g],U=o[R],se=o[N];U!=null&&Ea(U,G[R],y,L,y.sorted),se!=null&&Ea(se,G[N],x,I,x.sorted),h.min=x.min,h.max=x.max}});for(let h in o){let g=o[h],y=G[h];if(g.from==null&&(y==null||y.min==null)){let x=g.range(s,g.min==xe?null:g.min,g.max==-xe?null:g.max,h);g.min=x[0],g.max=x[1]}}}for(let h in o){let g=o[h];if(g.from!=null){let y=o[g.from];if(y.min==null)g.min=g.max=null;else{let x=g.range(s,y.min,y.max,h);g.min=x[0],g.max=x[1]}}}let a={},u=!1;for(let h in o){let g=o[h],y=O[h];if(y.min!=g.min||y.max!=g.max){y.min=g.min,y.max=g.max;let x=y.distr;y._min=x==3?zs(y.min):x==4?fc(y.min,y.asinh):x==100?y.fwd(y.min):y.min,y._max=x==3?zs(y.max):x==4?fc(y.max,y.asinh):x==100?y.fwd(y.max):y.max,a[h]=u=!0}}if(u){E.forEach((h,g)=>{n==2?g>0&&a.y&&(h._paths=null):a[h.scale]&&(h._paths=null)});for(let h in a)Sr=!0,ot("setScale",h);yt&&j.left>=0&&(On=zt=!0)}for(let h in G)G[h]=null}function Um(o){let a=kc(st-1,0,pt-1),u=kc(nt+1,0,pt-1);for(;o[a]==null&&a>0;)a--;for(;o[u]==null&&u<pt-1;)u++;return[a,u]}function Hm(){if(pt>0){let o=E.some(a=>a._focus)&&Rt!=ws.alpha;o&&(b.globalAlpha=Rt=ws.alpha),E.forEach((a,u)=>{if(u>0&&a.show&&(Su(u,!1),Su(u,!0),a._paths==null)){let h=Rt;Rt!=a.alpha&&(b.globalAlpha=Rt=a.alpha);let g=n==2?[0,r[u][0].length-1]:Um(r[u]);a._paths=a.paths(s,u,g[0],g[1]),Rt!=h&&(b.globalAlpha=Rt=h)}}),E.forEach((a,u)=>{if(u>0&&a.show){let h=Rt;Rt!=a.alpha&&(b.globalAlpha=Rt=a.alpha),a._paths!=null&&Tu(u,!1);{let g=a._paths!=null?a._paths.gaps:null,y=a.points.show(s,u,st,nt,g),x=a.points.filter(s,u,y,g);(y||x)&&(a.points._paths=a.points.paths(s,u,st,nt,x),Tu(u,!0))}Rt!=h&&(b.globalAlpha=Rt=h),ot("drawSeries",u)}}),o&&(b.globalAlpha=Rt=1)}}function Su(o,a){let u=a?E[o].points:E[o];u._stroke=u.stroke(s,o),u._fill=u.fill(s,o)}function Tu(o,a){let u=a?E[o].points:E[o],{stroke:h,fill:g,clip:y,flags:x,_stroke:R=u._stroke,_fill:N=u._fill,_width:L=u.width}=u._paths;L=Ee(L*ve,3);let I=null,U=L%2/2;a&&N==null&&(N=L>0?"#fff":R);let se=u.pxAlign==1&&U>0;if(se&&b.translate(U,U),!a){let ye=Lt-L/2,be=jt-L/2,ce=At+L,J=is+L;I=new Path2D,I.rect(ye,be,ce,J)}a?Aa(R,L,u.dash,u.cap,N,h,g,x,y):Ym(o,R,L,u.dash,u.cap,N,h,g,x,I,y),se&&b.translate(-U,-U)}function Ym(o,a,u,h,g,y,x,R,N,L,I){let U=!1;N!=0&&ee.forEach((se,ye)=>{if(se.series[0]==o){let be=E[se.series[1]],ce=r[se.series[1]],J=(be._paths||$o).band;gn(J)&&(J=se.dir==1?J[0]:J[1]);let z,Oe=null;be.show&&J&&bg(ce,st,nt)?(Oe=se.fill(s,ye)||y,z=be._paths.clip):J=null,Aa(a,u,h,g,Oe,x,R,N,L,I,z,J),U=!0}}),U||Aa(a,u,h,g,y,x,R,N,L,I)}let _u=hi|_c;function Aa(o,a,u,h,g,y,x,R,N,L,I,U){wu(o,a,u,h,g),(N||L||U)&&(b.save(),N&&b.clip(N),L&&b.clip(L)),U?(R&_u)==_u?(b.clip(U),I&&b.clip(I),tl(g,x),el(o,y,a)):R&_c?(tl(g,x),b.clip(U),el(o,y,a)):R&hi&&(b.save(),b.clip(U),I&&b.clip(I),tl(g,x),b.restore(),el(o,y,a)):(tl(g,x),el(o,y,a)),(N||L||U)&&b.restore()}function el(o,a,u){u>0&&(a instanceof Map?a.forEach((h,g)=>{b.strokeStyle=Xo=g,b.stroke(h)}):a!=null&&o&&b.stroke(a))}function tl(o,a){a instanceof Map?a.forEach((u,h)=>{b.fillStyle=Ar=h,b.fill(u)}):a!=null&&o&&b.fill(a)}function Fm(o,a,u,h){let g=B[o],y;if(h<=0)y=[0,0];else{let x=g._space=g.space(s,o,a,u,h),R=g._incrs=g.incrs(s,o,a,u,h,x);y=Iy(a,u,R,h,x)}return g._found=y}function Ra(o,a,u,h,g,y,x,R,N,L){let I=x%2/2;S==1&&b.translate(I,I),wu(R,x,N,L,R),b.beginPath();let U,se,ye,be,ce=g+(h==0||h==3?-y:y);u==0?(se=g,be=ce):(U=g,ye=ce);for(let J=0;J<o.length;J++)a[J]!=null&&(u==0?U=ye=o[J]:se=be=o[J],b.moveTo(U,se),b.lineTo(ye,be));b.stroke(),S==1&&b.translate(-I,-I)}function Bm(o){let a=!0;return B.forEach((u,h)=>{if(!u.show)return;let g=O[u.scale];if(g.min==null){u._show&&(a=!1,u._show=!1,Rr(!1));return}else u._show||(a=!1,u._show=!0,Rr(!1));let y=u.side,x=y%2,{min:R,max:N}=g,[L,I]=Fm(h,R,N,x==0?ie:W);if(I==0)return;let U=g.distr==2,se=u._splits=u.splits(s,h,R,N,L,I,U),ye=g.distr==2?se.map(z=>os[z]):se,be=g.distr==2?os[se[1]]-os[se[0]]:L,ce=u._values=u.values(s,u.filter(s,ye,h,I,be),h,I,be);u._rotate=y==2?u.rotate(s,ce,h,I):0;let J=u._size;u._size=ts(u.size(s,ce,h,o)),J!=null&&u._size!=J&&(a=!1)}),a}function qm(o){let a=!0;return yu.forEach((u,h)=>{let g=u(s,h,Cn,o);g!=en[h]&&(a=!1),en[h]=g}),a}function jm(){for(let o=0;o<B.length;o++){let a=B[o];if(!a.show||!a._show)continue;let u=a.side,h=u%2,g,y,x=a.stroke(s,o),R=u==0||u==3?-1:1,[N,L]=a._found;if(a.label!=null){let $t=a.labelGap*R,Wt=Xe((a._lpos+$t)*ve);$u(a.labelFont[0],x,"center",u==2?"top":Rp),b.save(),h==1?(g=y=0,b.translate(Wt,Xe(jt+is/2)),b.rotate((u==3?-Vl:Vl)/2)):(g=Xe(Lt+At/2),y=Wt);let In=yh(a.label)?a.label(s,o,N,L):a.label;b.fillText(In,g,y),b.restore()}if(L==0)continue;let I=O[a.scale],U=h==0?At:is,se=h==0?Lt:jt,ye=a._splits,be=I.distr==2?ye.map($t=>os[$t]):ye,ce=I.distr==2?os[ye[1]]-os[ye[0]]:N,J=a.ticks,z=a.border,Oe=J.show?J.size:0,Ye=Xe(Oe*ve),lt=Xe((a.alignTo==2?a._size-Oe-a.gap:a.gap)*ve),Se=a._rotate*-Vl/180,Fe=Y(a._pos*ve),Dt=(Ye+lt)*R,wt=Fe+Dt;y=h==0?wt:0,g=h==1?wt:0;let Gt=a.font[0],ls=a.align==1?li:a.align==2?dc:Se>0?li:Se<0?dc:h==0?"center":u==3?dc:li,Ss=Se||h==1?"middle":u==2?"top":Rp;$u(Gt,x,ls,Ss);let It=a.font[1]*a.lineGap,Jt=ye.map($t=>Y(c($t,I,U,se))),as=a._values;for(let $t=0;$t<as.length;$t++){let Wt=as[$t];if(Wt!=null){h==0?g=Jt[$t]:y=Jt[$t],Wt=""+Wt;let In=Wt.indexOf(`
`)==-1?[Wt]:Wt.split(/\n/gm);for(let kt=0;kt<In.length;kt++){let Bu=In[kt];Se?(b.save(),b.translate(g,y+kt*It),b.rotate(Se),b.fillText(Bu,0,0),b.restore()):b.fillText(Bu,g,y+kt*It)}}}J.show&&Ra(Jt,J.filter(s,be,o,L,ce),h,u,Fe,Ye,Ee(J.width*ve,3),J.stroke(s,o),J.dash,J.cap);let Ts=a.grid;Ts.show&&Ra(Jt,Ts.filter(s,be,o,L,ce),h,h==0?2:1,h==0?jt:Lt,h==0?is:At,Ee(Ts.width*ve,3),Ts.stroke(s,o),Ts.dash,Ts.cap),z.show&&Ra([Fe],[1],h==0?1:0,h==0?1:2,h==1?jt:Lt,h==1?is:At,Ee(z.width*ve,3),z.stroke(s,o),z.dash,z.cap)}ot("drawAxes")}function Rr(o){E.forEach((a,u)=>{u>0&&(a._paths=null,o&&(n==1?(a.min=null,a.max=null):a.facets.forEach(h=>{h.min=null,h.max=null})))})}let sl=!1,Ma=!1,Yi=[];function zm(){Ma=!1;for(let o=0;o<Yi.length;o++)ot(...Yi[o]);Yi.length=0}function Mr(){sl||(Mg(xu),sl=!0)}function Km(o,a=!1){sl=!0,Ma=a,o(s),xu(),a&&Yi.length>0&&queueMicrotask(zm)}s.batch=Km;function xu(){if(ga&&(Vm(),ga=!1),Sr&&(Om(),Sr=!1),Jo){if(Le(A,li,Ae),Le(A,"top",Je),Le(A,go,ie),Le(A,yo,W),Le(M,li,Ae),Le(M,"top",Je),Le(M,go,ie),Le(M,yo,W),Le(w,go,Vs),Le(w,yo,Rn),v.width=Xe(Vs*ve),v.height=Xe(Rn*ve),B.forEach(({_el:o,_show:a,_size:u,_pos:h,side:g})=>{if(o!=null)if(a){let y=g===3||g===0?u:0,x=g%2==1;Le(o,x?"left":"top",h-y),Le(o,x?"width":"height",u),Le(o,x?"top":"left",x?Je:Ae),Le(o,x?"height":"width",x?W:ie),wc(o,Zn)}else Ht(o,Zn)}),Xo=Ar=wa=ka=Sa=Ta=_a=xa=$a=null,Rt=1,qi(!0),Ae!=kr||Je!=Mn||ie!=vs||W!=Nn){Rr(!1);let o=ie/vs,a=W/Nn;if(yt&&!On&&j.left>=0){j.left*=o,j.top*=a,Nr&&Cs(Nr,Xe(j.left),0,ie,W),Or&&Cs(Or,0,Xe(j.top),ie,W);for(let u=0;u<Kt.length;u++){let h=Kt[u];h!=null&&(xr[u]*=o,Er[u]*=a,Cs(h,ts(xr[u]),ts(Er[u]),ie,W))}}if(Ne.show&&!Qo&&Ne.left>=0&&Ne.width>0){Ne.left*=o,Ne.width*=o,Ne.top*=a,Ne.height*=a;for(let u in Da)Le(Lr,u,Ne[u])}kr=Ae,Mn=Je,vs=ie,Nn=W}ot("setSize"),Jo=!1}Vs>0&&Rn>0&&(b.clearRect(0,0,v.width,v.height),ot("drawClear"),re.forEach(o=>o()),ot("draw")),Ne.show&&Qo&&(nl(Ne),Qo=!1),yt&&On&&(Dn(null,!0,!1),On=!1),ae.show&&ae.live&&zt&&(Ca(),zt=!1),d||(d=!0,s.status=1,ot("ready")),Hi=!1,sl=!1}s.redraw=(o,a)=>{Sr=a||!1,o!==!1?sn(V,C.min,C.max):Mr()};function Na(o,a){let u=O[o];if(u.from==null){if(pt==0){let h=u.range(s,a.min,a.max,o);a.min=h[0],a.max=h[1]}if(a.min>a.max){let h=a.min;a.min=a.max,a.max=h}if(pt>1&&a.min!=null&&a.max!=null&&a.max-a.min<1e-16)return;o==V&&u.distr==2&&pt>0&&(a.min=hs(a.min,r[0]),a.max=hs(a.max,r[0]),a.min==a.max&&a.max++),G[o]=a,ga=!0,Mr()}}s.setScale=Na;let Oa,Pa,Nr,Or,Eu,Au,Pr,Cr,Ru,Mu,Me,We,tn=!1,ht=j.drag,rt=ht.x,it=ht.y;yt&&(j.x&&(Oa=es(eg,M)),j.y&&(Pa=es(tg,M)),C.ori==0?(Nr=Oa,Or=Pa):(Nr=Pa,Or=Oa),Me=j.left,We=j.top);let Ne=s.select=Ke({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),Lr=Ne.show?es(Xb,Ne.over?M:A):null;function nl(o,a){if(Ne.show){for(let u in o)Ne[u]=o[u],u in Da&&Le(Lr,u,o[u]);a!==!1&&ot("setSelect")}}s.setSelect=nl;function Gm(o){if(E[o].show)Ge&&wc(He[o],Zn);else if(Ge&&Ht(He[o],Zn),yt){let u=_r?Kt[0]:Kt[o];u!=null&&Cs(u,-10,-10,ie,W)}}function sn(o,a,u){Na(o,{min:a,max:u})}function $s(o,a,u,h){a.focus!=null&&eb(o),a.show!=null&&E.forEach((g,y)=>{y>0&&(o==y||o==null)&&(g.show=a.show,Gm(y),n==2?(sn(g.facets[0].scale,null,null),sn(g.facets[1].scale,null,null)):sn(g.scale,null,null),Mr())}),u!==!1&&ot("setSeries",o,a),h&&ji("setSeries",s,o,a)}s.setSeries=$s;function Jm(o,a){Ke(ee[o],a)}function Qm(o,a){o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1),a=a??ee.length,ee.splice(a,0,o)}function Zm(o){o==null?ee.length=0:ee.splice(o,1)}s.addBand=Qm,s.setBand=Jm,s.delBand=Zm;function Xm(o,a){E[o].alpha=a,yt&&Kt[o]!=null&&(Kt[o].style.opacity=a),Ge&&He[o]&&(He[o].style.opacity=a)}let Us,nn,Ln,Dr={focus:!0};function eb(o){if(o!=Ln){let a=o==null,u=ws.alpha!=1;E.forEach((h,g)=>{if(n==1||g>0){let y=a||g==0||g==o;h._focus=a?null:y,u&&Xm(g,y?1:ws.alpha)}}),Ln=o,u&&Mr()}}Ge&&Tr&&vt(Pp,we,o=>{j._lock||(Pn(o),Ln!=null&&$s(null,Dr,!0,qe.setSeries))});function ks(o,a,u){let h=O[a];u&&(o=o/ve-(h.ori==1?Je:Ae));let g=ie;h.ori==1&&(g=W,o=g-o),h.dir==-1&&(o=g-o);let y=h._min,x=h._max,R=o/g,N=y+(x-y)*R,L=h.distr;return L==3?ui(10,N):L==4?yg(N,h.asinh):L==100?h.bwd(N):N}function tb(o,a){let u=ks(o,V,a);return hs(u,r[0],st,nt)}s.valToIdx=o=>hs(o,r[0]),s.posToIdx=tb,s.posToVal=ks,s.valToPos=(o,a,u)=>O[a].ori==0?i(o,O[a],u?At:ie,u?Lt:0):l(o,O[a],u?is:W,u?jt:0),s.setCursor=(o,a,u)=>{Me=o.left,We=o.top,Dn(null,a,u)};function Nu(o,a){Le(Lr,li,Ne.left=o),Le(Lr,go,Ne.width=a)}function Ou(o,a){Le(Lr,"top",Ne.top=o),Le(Lr,yo,Ne.height=a)}let Fi=C.ori==0?Nu:Ou,Bi=C.ori==1?Nu:Ou;function sb(){if(Ge&&ae.live)for(let o=n==2?1:0;o<E.length;o++){if(o==0&&qt)continue;let a=ae.values[o],u=0;for(let h in a)ys[o][u++].firstChild.nodeValue=a[h]}}function Ca(o,a){if(o!=null&&(o.idxs?o.idxs.forEach((u,h)=>{ke[h]=u}):kg(o.idx)||ke.fill(o.idx),ae.idx=ke[0]),Ge&&ae.live){for(let u=0;u<E.length;u++)(u>0||n==1&&!qt)&&nb(u,ke[u]);sb()}zt=!1,a!==!1&&ot("setLegend")}s.setLegend=Ca;function nb(o,a){let u=E[o],h=o==0&&oe==2?os:r[o],g;qt?g=u.values(s,o,a)??Xs:(g=u.value(s,a==null?null:h[a],o,a),g=g==null?Xs:{_:g}),ae.values[o]=g}function Dn(o,a,u){Ru=Me,Mu=We,[Me,We]=j.move(s,Me,We),j.left=Me,j.top=We,yt&&(Nr&&Cs(Nr,Xe(Me),0,ie,W),Or&&Cs(Or,0,Xe(We),ie,W));let h,g=st>nt;Us=xe,nn=null;let y=C.ori==0?ie:W,x=C.ori==1?ie:W;if(Me<0||pt==0||g){h=j.idx=null;for(let R=0;R<E.length;R++){let N=Kt[R];N!=null&&Cs(N,-10,-10,ie,W)}Tr&&$s(null,Dr,!0,o==null&&qe.setSeries),ae.live&&(ke.fill(h),zt=!0)}else{let R,N,L;n==1&&(R=C.ori==0?Me:We,N=ks(R,V),h=j.idx=hs(N,r[0],st,nt),L=q(r[0][h],C,y,0));let I=-10,U=-10,se=0,ye=0,be=!0,ce="",J="";for(let z=n==2?1:0;z<E.length;z++){let Oe=E[z],Ye=ke[z],lt=Ye==null?null:n==1?r[z][Ye]:r[z][1][Ye],Se=j.dataIdx(s,z,h,N),Fe=Se==null?null:n==1?r[z][Se]:r[z][1][Se];if(zt=zt||Fe!=lt||Se!=Ye,ke[z]=Se,z>0&&Oe.show){let Dt=Se==null?-10:Se==h?L:q(n==1?r[0][Se]:r[z][0][Se],C,y,0),wt=Fe==null?-10:te(Fe,n==1?O[Oe.scale]:O[Oe.facets[1].scale],x,0);if(Tr&&Fe!=null){let Gt=C.ori==1?Me:We,ls=et(ws.dist(s,z,Se,wt,Gt));if(ls<Us){let Ss=ws.bias;if(Ss!=0){let It=ks(Gt,Oe.scale),Jt=Fe>=0?1:-1,as=It>=0?1:-1;as==Jt&&(as==1?Ss==1?Fe>=It:Fe<=It:Ss==1?Fe<=It:Fe>=It)&&(Us=ls,nn=z)}else Us=ls,nn=z}}if(zt||_r){let Gt,ls;C.ori==0?(Gt=Dt,ls=wt):(Gt=wt,ls=Dt);let Ss,It,Jt,as,Ts,$t,Wt=!0,In=ft.bbox;if(In!=null){Wt=!1;let kt=In(s,z);Jt=kt.left,as=kt.top,Ss=kt.width,It=kt.height}else Jt=Gt,as=ls,Ss=It=ft.size(s,z);if($t=ft.fill(s,z),Ts=ft.stroke(s,z),_r)z==nn&&Us<=ws.prox&&(I=Jt,U=as,se=Ss,ye=It,be=Wt,ce=$t,J=Ts);else{let kt=Kt[z];kt!=null&&(xr[z]=Jt,Er[z]=as,Up(kt,Ss,It,Wt),Wp(kt,$t,Ts),Cs(kt,ts(Jt),ts(as),ie,W))}}}}if(_r){let z=ws.prox,Oe=Ln==null?Us<=z:Us>z||nn!=Ln;if(zt||Oe){let Ye=Kt[0];Ye!=null&&(xr[0]=I,Er[0]=U,Up(Ye,se,ye,be),Wp(Ye,ce,J),Cs(Ye,ts(I),ts(U),ie,W))}}}if(Ne.show&&tn)if(o!=null){let[R,N]=qe.scales,[L,I]=qe.match,[U,se]=o.cursor.sync.scales,ye=o.cursor.drag;if(rt=ye._x,it=ye._y,rt||it){let{left:be,top:ce,width:J,height:z}=o.select,Oe=o.scales[U].ori,Ye=o.posToVal,lt,Se,Fe,Dt,wt,Gt=R!=null&&L(R,U),ls=N!=null&&I(N,se);Gt&&rt?(Oe==0?(lt=be,Se=J):(lt=ce,Se=z),Fe=O[R],Dt=q(Ye(lt,U),Fe,y,0),wt=q(Ye(lt+Se,U),Fe,y,0),Fi(fs(Dt,wt),et(wt-Dt))):Fi(0,y),ls&&it?(Oe==1?(lt=be,Se=J):(lt=ce,Se=z),Fe=O[N],Dt=te(Ye(lt,se),Fe,x,0),wt=te(Ye(lt+Se,se),Fe,x,0),Bi(fs(Dt,wt),et(wt-Dt))):Bi(0,x)}else Ia()}else{let R=et(Ru-Eu),N=et(Mu-Au);if(C.ori==1){let se=R;R=N,N=se}rt=ht.x&&R>=ht.dist,it=ht.y&&N>=ht.dist;let L=ht.uni;L!=null?rt&&it&&(rt=R>=L,it=N>=L,!rt&&!it&&(N>R?it=!0:rt=!0)):ht.x&&ht.y&&(rt||it)&&(rt=it=!0);let I,U;rt&&(C.ori==0?(I=Pr,U=Me):(I=Cr,U=We),Fi(fs(I,U),et(U-I)),it||Bi(0,x)),it&&(C.ori==1?(I=Pr,U=Me):(I=Cr,U=We),Bi(fs(I,U),et(U-I)),rt||Fi(0,y)),!rt&&!it&&(Fi(0,0),Bi(0,0))}if(ht._x=rt,ht._y=it,o==null){if(u){if(Fu!=null){let[R,N]=qe.scales;qe.values[0]=R!=null?ks(C.ori==0?Me:We,R):null,qe.values[1]=N!=null?ks(C.ori==1?Me:We,N):null}ji(pc,s,Me,We,ie,W,h)}if(Tr){let R=u&&qe.setSeries,N=ws.prox;Ln==null?Us<=N&&$s(nn,Dr,!0,R):Us>N?$s(null,Dr,!0,R):nn!=Ln&&$s(nn,Dr,!0,R)}}zt&&(ae.idx=h,Ca()),a!==!1&&ot("setCursor")}let rn=null;Object.defineProperty(s,"rect",{get(){return rn==null&&qi(!1),rn}});function qi(o=!1){o?rn=null:(rn=M.getBoundingClientRect(),ot("syncRect",rn))}function Pu(o,a,u,h,g,y,x){j._lock||tn&&o!=null&&o.movementX==0&&o.movementY==0||(La(o,a,u,h,g,y,x,!1,o!=null),o!=null?Dn(null,!0,!0):Dn(a,!0,!1))}function La(o,a,u,h,g,y,x,R,N){if(rn==null&&qi(!1),Pn(o),o!=null)u=o.clientX-rn.left,h=o.clientY-rn.top;else{if(u<0||h<0){Me=-10,We=-10;return}let[L,I]=qe.scales,U=a.cursor.sync,[se,ye]=U.values,[be,ce]=U.scales,[J,z]=qe.match,Oe=a.axes[0].side%2==1,Ye=C.ori==0?ie:W,lt=C.ori==1?ie:W,Se=Oe?y:g,Fe=Oe?g:y,Dt=Oe?h:u,wt=Oe?u:h;if(be!=null?u=J(L,be)?c(se,O[L],Ye,0):-10:u=Ye*(Dt/Se),ce!=null?h=z(I,ce)?c(ye,O[I],lt,0):-10:h=lt*(wt/Fe),C.ori==1){let Gt=u;u=h,h=Gt}}N&&(a==null||a.cursor.event.type==pc)&&((u<=1||u>=ie-1)&&(u=Jn(u,ie)),(h<=1||h>=W-1)&&(h=Jn(h,W))),R?(Eu=u,Au=h,[Pr,Cr]=j.move(s,u,h)):(Me=u,We=h)}let Da={width:0,height:0,left:0,top:0};function Ia(){nl(Da,!1)}let Cu,Lu,Du,Iu;function Wu(o,a,u,h,g,y,x){tn=!0,rt=it=ht._x=ht._y=!1,La(o,a,u,h,g,y,x,!0,!1),o!=null&&(vt(hc,yc,Vu,!1),ji(Np,s,Pr,Cr,ie,W,null));let{left:R,top:N,width:L,height:I}=Ne;Cu=R,Lu=N,Du=L,Iu=I}function Vu(o,a,u,h,g,y,x){tn=ht._x=ht._y=!1,La(o,a,u,h,g,y,x,!1,!0);let{left:R,top:N,width:L,height:I}=Ne,U=L>0||I>0,se=Cu!=R||Lu!=N||Du!=L||Iu!=I;if(U&&se&&nl(Ne),ht.setScale&&U&&se){let ye=R,be=L,ce=N,J=I;if(C.ori==1&&(ye=N,be=I,ce=R,J=L),rt&&sn(V,ks(ye,V),ks(ye+be,V)),it)for(let z in O){let Oe=O[z];z!=V&&Oe.from==null&&Oe.min!=xe&&sn(z,ks(ce+J,z),ks(ce,z))}Ia()}else j.lock&&(j._lock=!j._lock,Dn(a,!0,o!=null));o!=null&&($r(hc,yc),ji(hc,s,Me,We,ie,W,null))}function rb(o,a,u,h,g,y,x){if(j._lock)return;Pn(o);let R=tn;if(tn){let N=!0,L=!0,I=10,U,se;C.ori==0?(U=rt,se=it):(U=it,se=rt),U&&se&&(N=Me<=I||Me>=ie-I,L=We<=I||We>=W-I),U&&N&&(Me=Me<Pr?0:ie),se&&L&&(We=We<Cr?0:W),Dn(null,!0,!0),tn=!1}Me=-10,We=-10,ke.fill(null),Dn(null,!0,!0),R&&(tn=R)}function Uu(o,a,u,h,g,y,x){j._lock||(Pn(o),va(),Ia(),o!=null&&ji(Cp,s,Me,We,ie,W,null))}function Hu(){B.forEach(Wy),ya(s.width,s.height,!0)}Xn(Ul,ci,Hu);let Ir={};Ir.mousedown=Wu,Ir.mousemove=Pu,Ir.mouseup=Vu,Ir.dblclick=Uu,Ir.setSeries=(o,a,u,h)=>{let g=qe.match[2];u=g(s,a,u),u!=-1&&$s(u,h,!0,!1)},yt&&(vt(Np,M,Wu),vt(pc,M,Pu),vt(Op,M,o=>{Pn(o),qi(!1)}),vt(Pp,M,rb),vt(Cp,M,Uu),xc.add(s),s.syncRect=qi);let rl=s.hooks=t.hooks||{};function ot(o,a,u){Ma?Yi.push([o,a,u]):o in rl&&rl[o].forEach(h=>{h.call(null,s,a,u)})}(t.plugins||[]).forEach(o=>{for(let a in o.hooks)rl[a]=(rl[a]||[]).concat(o.hooks[a])});let Yu=(o,a,u)=>u,qe=Ke({key:null,setSeries:!1,filters:{pub:qp,sub:qp},scales:[V,E[1]?E[1].scale:null],match:[jp,jp,Yu],values:[null,null]},j.sync);qe.match.length==2&&qe.match.push(Yu),j.sync=qe;let Fu=qe.key,Wa=Yh(Fu);function ji(o,a,u,h,g,y,x){qe.filters.pub(o,a,u,h,g,y,x)&&Wa.pub(o,a,u,h,g,y,x)}Wa.sub(s);function ib(o,a,u,h,g,y,x){qe.filters.sub(o,a,u,h,g,y,x)&&Ir[o](null,a,u,h,g,y,x)}s.pub=ib;function ob(){Wa.unsub(s),xc.delete(s),An.clear(),$c(Ul,ci,Hu),m.remove(),we?.remove(),ot("destroy")}s.destroy=ob;function Va(){ot("init",t,r),vu(r||t.data,!1),G[V]?Na(V,G[V]):va(),Qo=Ne.show&&(Ne.width>0||Ne.height>0),On=zt=!0,ya(t.width,t.height)}return E.forEach(gu),B.forEach(Wm),e?e instanceof HTMLElement?(e.appendChild(m),Va()):e(s,Va):Va(),s}tt.assign=Ke;tt.fmtNum=Pc;tt.rangeNum=Hl;tt.rangeLog=Bl;tt.rangeAsinh=Nc;tt.orient=tr;tt.pxRatio=ve;tt.join=Rg;tt.fmtDate=Lc,tt.tzDate=Ug;tt.sync=Yh;{tt.addGap=ky,tt.clipGaps=zl;let t=tt.paths={points:Kh};t.linear=Jh,t.stepped=_y,t.bars=xy,t.spline=Ay}var Vy={write:Vr,limits:Yy,line:"yes",area:"yes-tint",labelRoom:48},of={write:t=>Mt(t,Be).text,limits:(t,r)=>tt.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},ef={tall:260,low:200},tf={wide:140,narrow:100},sf=16,Bc=60,lf=60*Bc,Yc=24*lf,Uy=[1,2,5,10,30,...[1,5,10,30].map(t=>t*Bc),...[1,2,4,6,12].map(t=>t*lf),...[1,2,3,7,14,30,90,180,365].map(t=>t*Yc)],nf="13px system-ui, sans-serif",Hy="600 13px system-ui, sans-serif",ms,yi,So,To,_t,Fc,af,cf,uf,df,pf,gi=class extends X{constructor(){super(...arguments);T(this,_t);this.lines=[];this.scale=Vy;T(this,ms);T(this,yi,"");T(this,So,"");T(this,To,new ResizeObserver(()=>f(this,ms)?.setSize(k(this,_t,Fc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),f(this,To).disconnect(),f(this,ms)?.destroy(),P(this,ms,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:i})=>{let[l,c]=[i[0],i.at(-1)];return l&&c?`${n}: from ${e(l[1])} on ${Ys(l[0])} to ${e(c[1])} now.`:""});return p`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=k(this,_t,af).call(this),i=JSON.stringify([n,this.lines.map(({name:d,chosen:m})=>[d,m])]),l=JSON.stringify(this.lines.map(({points:d})=>[d.length,d[0],d.at(-1)]));if(i===f(this,yi)&&l===f(this,So)&&f(this,ms))return;let c=tt.join(this.lines.map(({points:d})=>[d.map(([m])=>m/1e3),d.map(([,m])=>m)]));i===f(this,yi)&&f(this,ms)?f(this,ms).setData(c):(f(this,ms)?.destroy(),P(this,ms,new tt(k(this,_t,cf).call(this,n),c,s)),f(this,To).observe(s)),P(this,yi,i),P(this,So,l)}};ms=new WeakMap,yi=new WeakMap,So=new WeakMap,To=new WeakMap,_t=new WeakSet,Fc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?ef.low:ef.tall}},af=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,i)=>e(this.lines.length>1?`answer-${i+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},cf=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:nf,ticks:{show:!1}};return{...k(this,_t,Fc).call(this),padding:[8,s?0:rf(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(i,l,c)=>this.scale.limits(l,c)}},axes:[{...n,grid:{show:!1},space:100,incrs:Uy,size:28,values:(i,l,c,d,m)=>l.map(v=>Fy(i,v)?"":qy(v*1e3,m))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(i,l,c,d)=>[c,(c+d)/2,d],values:(i,l)=>l.map(c=>s&&!k(this,_t,uf).call(this,i,c)?this.scale.write(c):"")}],series:[{},...this.lines.map(({chosen:i,name:l},c)=>({label:l,stroke:e.ofLines[c],width:i?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[i=>k(this,_t,df).call(this,i,e,s)],setCursor:[i=>k(this,_t,pf).call(this,i)]}}},uf=function({scales:e,height:s},n){let{min:i=0,max:l=1}=e.y,c=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-c)/(l-i)<sf},df=function(e,s,n){let{ctx:i,bbox:l}=e,c=devicePixelRatio,d=this.lines.flatMap(({name:v,points:b,chosen:w},A)=>{let M=b.at(-1);return M?[{text:`${n?"":`${v} `}${this.scale.write(M[1])}`,y:e.valToPos(M[1],"y",!0),chosen:w,color:s.ofLines[A]}]:[]}).sort((v,b)=>v.y-b.y);i.save(),i.textBaseline="middle",i.textAlign="left";let m=-1/0;for(let{text:v,y:b,chosen:w,color:A}of d){let M=Math.max(b,m);m=M+sf*c,i.font=(w?Hy:nf).replace("13px",`${13*c}px`);let S=l.left+l.width+8*c;i.fillStyle=A,i.fillText(jy(i,v,(rf()-8)*c),S,M)}i.restore()},pf=function(e){let{idx:s,left:n}=e.cursor,i=this.lines.findIndex(m=>m.chosen)+1,l=s==null?null:e.data[i]?.[s],c=e.over.querySelector(".hint");if(c||(c=document.createElement("span"),c.className="hint",e.over.append(c)),c.hidden=l==null,l==null||s==null)return;c.textContent=`${this.scale.write(l)} \xB7 ${Ys(e.data[0][s]*1e3)}`;let d=e.over.clientWidth-c.offsetWidth;c.style.left=`${Math.max(0,Math.min(d,(n??0)-c.offsetWidth/2))}px`},_([Te({attribute:!1})],gi.prototype,"lines",2),_([Te({attribute:!1})],gi.prototype,"scale",2),gi=_([Z("price-chart")],gi);function Yy(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let i=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=i+2*n&&i+2*n<=100)return[i/100,(i+2*n)/100]}return[0,1]}var rf=()=>innerWidth<760?tf.narrow:tf.wide,Fy=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),By={second:Gi({timeStyle:"medium"}),hour:Gi({timeStyle:"short"}),day:Gi({day:"numeric",month:"short"}),month:Gi({month:"short",year:"numeric"})},qy=(t,r)=>By[r<Bc?"second":r<Yc?"hour":r<28*Yc?"day":"month"].format(t);function jy(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var Kc=6e4,Ql=1440*Kc,Zl={Hour:60*Kc,Day:Ql,Week:7*Ql,Month:30*Ql,All:3650*Ql},hf={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},zy=750,Ky=5,qc=1e3,ff={step:Kc,loadedAt:0,data:{}},vi,_o,jc,vn=class extends X{constructor(){super(...arguments);T(this,_o);this.markets=[];this.candles=ff;T(this,vi,"")}willUpdate(e){let s=f(this,_o,jc).map(({id:l})=>l).sort((l,c)=>l-c),n=`${s} ${this.range} ${Ji()}`;if(n===f(this,vi))return;P(this,vi,n);let i=zc(this.chosen);mf(s,i-Zl[this.range??"All"],i,Ue(this.chosen)&&i===this.chosen.closes_at).catch(()=>ff).then(l=>n===f(this,vi)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=Es(e),i=Ue(e)?p`<p class="now"><b>${As(e)}</b></p>`:n?p`<p class="now">
            <b class="live">${Vr(n)}</b> chance of ${fe(e,"yes")}
            ${e.series?"":pl(e)}
          </p>`:p`<p class="now">No price yet</p>`,l=f(this,_o,jc).sort((v,b)=>v.id-b.id).map(v=>({name:v.name,chosen:v===e,points:Gy(v,this.candles,Zl[this.range??"All"])})),c={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},d=zc(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(Zl).find(v=>d<=Zl[v])??"All";return p`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?p`<h2>Chances</h2>`:i}
        ${gt("range","Time shown",c,this.range??m,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?p`<price-chart .lines=${l}></price-chart>`:p`<p class="empty">No trades yet</p>`}
    </section>`}};vi=new WeakMap,_o=new WeakSet,jc=function(){let e=[...this.markets].sort((s,n)=>Number(Es(n))-Number(Es(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,Ky)},_([Te({attribute:!1})],vn.prototype,"markets",2),_([Te({attribute:!1})],vn.prototype,"chosen",2),_([D()],vn.prototype,"range",2),_([D()],vn.prototype,"candles",2),vn=_([Z("event-chart")],vn);function zc(t){let r=Ve()-(Qe()-$.stream.heard);return Math.min(Ue(t)&&t.closes_at||1/0,Math.ceil(r/qc)*qc)}async function mf(t,r,e,s,n){let i=([,A])=>e-r<=zy*A*1e3,[l,c]=Object.entries(hf).find(i)??["1d",hf["1d"]],d=c*1e3;if(n&&d>=n.step)return n;let m=`markets=${t}&interval=${l}&from=${r-r%d}${s?`&to=${e}`:""}`,{data:v}=await St(`/v1/candles?${m}`,Math.min(30,c)),b=Math.min(...Object.values(v).map(A=>A[0]?.[0]??1/0)),w={step:d,loadedAt:e,data:v};return b===1/0?w:mf(t,Math.max(r,b),e,s,w)}function Gy(t,{data:r,step:e,loadedAt:s},n){let[i,l]=[r[t.id]??[],zc(t)],c=$.trades.get(t.id)?.toReversed()??[],d=i[0]?[[i[0][0],Number(i[0][1])],...i.map(([S,,,,Y])=>[Math.min(S+e,s),Number(Y)])]:c.map(({time:S,price:Y})=>[S,Number(Y)]),m=$.tickers.trail(t.id),v=[...d.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],b=[],w=(S,Y)=>{let F=b.at(-1);F&&S-F[0]>1.5*qc&&(S-F[0]>1.5*e||S>s)&&b.push([S-1,F[1]]),b.push([Math.max(S,(F?.[0]??0)+1),Y])},A=Math.max(0,v.findLastIndex(([S])=>S<=l-n));for(let[S,Y]of v.slice(A))S<=l&&w(Math.max(S,l-n),Y);let M=Ue(t)?t.last_price:Es(t);return b.length&&w(l,M===null?b.at(-1)[1]:Number(M)),b}var Xl=t=>t.find(({event_kind:r,result:e,proposal:s})=>r!=="independent"&&Yn(e??s?.price??null)==="yes");function bf(t){let r=Xl(t),e=r?.proposal&&{...r.proposal,price:"0"};return t.map(s=>e&&s.state==="closed"&&!s.proposal?{...s,proposal:e}:s)}var Gc=({source:t,source_url:r})=>/^https?:/i.test(r)?p`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function Jy(t){let{state:r,result:e,proposal:s}=t;if(e!==null){if(r==="resolved"&&Yn(e))return"Shares of the right answer were paid out into the cash of their owners.";let[n,i]=[Q(100*Number(e)),Q(100-100*Number(e))];return`Every 100 shares of ${fe(t,"yes")} paid ${n}, and of ${fe(t,"no")} ${i}, whatever they had cost.`}return r!=="closed"?"The answer is final. One moment\u2026":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`It becomes final${s.final_at?` on ${_s(s.final_at)}`:""}, unless it is disputed or corrected.`:"Trading is over. The answer has not been proposed yet."}function gf(t,r){let e=$.position(t.id),s=["yes","no"].filter(i=>Number(e?.[i])).map(i=>`${Ce(e[i])} ${fe(t,i)}`),n=r.length>1&&Xl(r);return p`<section class="panel answer outcome" aria-label="Answer">
    <small>${cn(t)}</small>
    <h2>${As(t)}</h2>
    ${n?p`<p>${n.result?"Winner":"Proposed winner"}: <b>${n.name}</b></p>`:""}
    <p>${Jy(t)}</p>
    ${s.length?p`<p>You hold ${s.join(" and ")}.</p>`:""}
    ${t.source?p`<small>Source: ${Gc(t)}</small>`:""}
    <a class="button" href="/portfolio">Your portfolio</a>
  </section>`}var Qy={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function Zy(t){try{let r=JSON.parse(t,Ku);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function Xy(t,r){return t==="result"?Q(r):t==="value"||t==="price_to_beat"?Ur(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function yf({evidence:t,up_or_down:r,sides:e}){if(!t)return"";let s=new Map(Zy(t.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",i=Object.entries(Qy).filter(([l])=>s.has(l));return p`<section>
    <h2>Evidence</h2>
    ${i.length?p`<dl class="facts">
            ${i.map(([l,c])=>p`<dt>${c.replace("A YES share",()=>n)}</dt>
                  <dd>${Xy(l,s.get(l))}</dd>`)}
          </dl>`:p`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}function ev(t,r,e,s){let n=c=>$.orders.filter(d=>d.market===t.id&&d.side==="buy"==(d.outcome===e)).filter(d=>Math.abs(Number(d.price)-(d.side==="buy"?c:1-c))<1e-9).reduce((d,{remaining:m})=>d+Number(m),0),[i,l]=[0,0];for(let[c,d]of r.levels(e).bids){if(i>=s)break;let m=Math.min(s-i,Math.max(0,d-n(c)));i+=m,l+=m*(c-Nd(t,c,t.fee.taker_bps))}return{sold:i,total:l}}function tv(t,r,e,s){let n=$.books.get(t.id);if(!n)return"";let{sold:i,total:l}=ev(t,n,r,e);if(i<qa/2)return p`<small>Nobody buys at the moment</small>`;let c=s?Mt(l-i*Number(s)):void 0,d=e-i<qa/2?"if you sell now":`for the ${Ce(i)} that you can sell now`;return p`<b class="live">${Q(l)}</b>
    ${c&&p`<span class=${c.tone}>${c.text}</span>`}<br />
    <small>${d}${t.fee.taker_bps?", after the fee":""}</small>`}function vf(t,r){let e=$.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,i]=[fe(t,s),Number(e[s])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return p`<section class="panel bar ${s}">
        <p>
          <b>You hold ${Ce(i)} ${n}</b><br /><small
            >${l?`bought at ${Wr(l)} \xB7 `:""}pays ${Q(i)} if ${n}</small
          >
        </p>
        ${Ue(t)?"":p`<p>${tv(t,s,i,l)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var ki=(t,r,e)=>p`<b class=${r}>${Ce(e)} ${fe(t,r)}</b>`,wn=t=>t?p`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${ll(t)}</small>`:"",$i,sr,wf,Jc,wi=class extends X{constructor(){super(...arguments);T(this,sr);this.trouble="";T(this,$i,new Set)}render(){let{markets:e}=this,s=$.orders.filter(({market:n})=>e?.some(({id:i})=>i===n)??!0);return s.length?p`<section>
      ${e?p`<h2>Your open orders</h2>`:""}
      ${this.trouble?p`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?p`<button @click=${()=>k(this,sr,Jc).call(this,"",s)}>Cancel all</button>`:p`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>k(this,sr,wf).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":p`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};$i=new WeakMap,sr=new WeakSet,wf=function(e){let{markets:s}=this,n=s?.find(({id:l})=>l===e.market)??$.markets.get(e.market),i=s?s.length>1?p`<small>${n?.name}</small>`:"":wn(n);return p`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${ki(n,e.outcome,e.shares)} at
        ${Nt(e.price)} ${i}
      </td>
      <td class="far">${Ce(e.filled)} of ${Ce(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${Ce(e.remaining)} ${fe(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${f(this,$i).has(e.order_id)}
          @click=${()=>k(this,sr,Jc).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},Jc=async function(e,s){this.trouble="";for(let{order_id:n}of s)f(this,$i).add(n);this.requestUpdate(),await ln(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${ct(n)}`);for(let{order_id:n}of s)f(this,$i).delete(n);this.requestUpdate()},_([Te({attribute:!1})],wi.prototype,"markets",2),_([D()],wi.prototype,"trouble",2),wi=_([Z("open-orders")],wi);var $n=6,sv=34,Si=class extends X{constructor(){super(...arguments);this.outcome="yes"}render(){let e=$.books.get(this.market.id);if(!e)return Zi($n);let{bids:s,asks:n}=e.levels(this.outcome),i=[...Array($n).keys()].filter(S=>s[S]||n[S]);if(!i.length)return p`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,$n),...n.slice(0,$n)],c=Ha(l.map(([S])=>S)),d=Ua(l.map(([,S])=>S)),m=([S,Y],F)=>{let E=(B,O)=>B.slice(0,O).reduce((ee,[,V])=>ee+V,0);return`${sv*E(S,F+1)/Math.max(E(S,$n),E(Y,$n))}%`},[v,b]=this.outcome==="yes"?["yes","no"]:["no","yes"],w=S=>`--tint0: var(--${v}-tint); --depth0: ${m([s,n],S)}; --tint1: var(--${b}-tint); --depth1: ${m([n,s],S)}`,A=S=>S&&Nt(S[0],c),M=S=>S&&d(S[1]);return p`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${i.map(S=>p`<tr .style=${w(S)}>
              <td>${M(s[S])}</td>
              <td class=${v}>${A(s[S])}</td>
              <td class=${b}>${A(n[S])}</td>
              <td>${M(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([Te({attribute:!1})],Si.prototype,"market",2),_([Te({attribute:!1})],Si.prototype,"outcome",2),Si=_([Z("order-book")],Si);var xo=class extends X{render(){let r=$.trades.get(this.market.id);if(!r)return Zi($n);if(!r.length)return p`<p class="empty">No trades yet</p>`;let e=r.slice(0,$n),s=Ha(e.map(({price:i})=>i)),n=Ua(e.map(({shares:i})=>i));return p`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${fe(this.market,"yes")}</th>
          <th>${fe(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:i,price:l,shares:c})=>p`<tr>
              <td>${Ys(i)}</td>
              <td>${Nt(l,s)}</td>
              <td>${Nt(1-Number(l),s)}</td>
              <td>${n(c)}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([Te({attribute:!1})],xo.prototype,"market",2),xo=_([Z("recent-trades")],xo);var nv=({target:t})=>t.dispatchEvent(new Event("connect",{bubbles:!0})),$f=()=>p`<button class="main" @click=${nv}>Join</button>`,kf=()=>"",Sf=()=>"",Tf={};var rv=6e4,iv=2e3,ov=7,lv=10,ea=new URL(location.href);ea.searchParams.has("ref")&&(je.referrer=ea.searchParams.get("ref"),ea.searchParams.delete("ref"),history.replaceState(null,"",ea));var _f;function Ro(){return!je.referrer||!$.session?.account?Promise.resolve():_f??=on("/v1/rewards/referrer",{code:je.referrer}).then(()=>{delete je.referrer},t=>{t instanceof Vn&&t.status==="rejected"?delete je.referrer:setTimeout(()=>_f=void 0,iv)})}var xf=t=>`${t/100}%`,Ao,nr,ta,Ef,sa,Eo=class extends X{constructor(){super(...arguments);T(this,ta);this.isCopied=!1;T(this,Ao);T(this,nr,new mt(async()=>(await Ro(),Promise.all([Pe("/v1/rewards"),Pe("/v1/rewards/me")]))));T(this,sa,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),f(this,nr).start(),P(this,Ao,setInterval(()=>document.hidden||f(this,nr).start(),rv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Ao))}render(){if(!f(this,nr).value)return Qt;let[{pools:e,referrals:s},n]=f(this,nr).value;if(!e.length&&!s&&!Number(n.earned))return Qt;let i=n.days.filter(c=>!c.is_final).reduce((c,d)=>c+Number(d.liquidity)+Number(d.referral)+Number(d.refund),0),l=(c,d)=>p`<div>
        <dt>${c}</dt>
        <dd>${Be(d)}</dd>
      </div>`;return p`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",i)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?av(n):""} ${s&&n.referral_link?k(this,ta,Ef).call(this,s,n):""}
      ${e.length?cv(e):""}
    </section>`}};Ao=new WeakMap,nr=new WeakMap,ta=new WeakSet,Ef=function(e,s){let n=`${xf(e.refund_bps)} back for ${e.refund_days} days`;return p`<h3>Invite friends</h3>
      <p>
        You get ${xf(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${s.referral_link} />
        <button @click=${f(this,sa)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${Xu(s.friends)}.${s.is_referred?" A friend has invited you.":""}</small
      >`},sa=new WeakMap,_([D()],Eo.prototype,"isCopied",2),Eo=_([Z("rewards-panel")],Eo);function av({days:t}){return p`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${t.slice(0,ov).map(r=>p`<tr>
            <td>${r.day}${r.is_final?"":p`<small>so far</small>`}</td>
            ${[r.liquidity,r.referral,r.refund].map(e=>p`<td>${Number(e)?Be(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function cv(t){let r=t.toSorted((e,s)=>Number(s.daily)-Number(e.daily)).slice(0,lv);return $.learn(r.map(({market:e})=>e)).catch(()=>{}),p`<h3>Markets that pay for open orders</h3>
    <table class="wide">
      <thead>
        <tr>
          <th>Market</th>
          <th>Shared each day</th>
        </tr>
      </thead>
      <tbody>
        ${r.map(e=>p`<tr>
              <td>
                ${wn($.markets.get(e.market))}
                <small>${Ce(e.min_shares)} shares or more, within ${Nt(e.max_spread)} of the middle</small>
              </td>
              <td>${Be(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var uv=2e3,dv=Gu+1e4,pv=6e5,Af={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through. We keep asking until we know.",next:"Send again (it counts once)"},hv={title:"\u2715 Order not found",text:"The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold."},Zc=(t,r="Try again")=>({title:"\u2715 Not placed",text:`${Ut(t)} Nothing was traded and no money moved.`,next:r}),Qc=new Set,ir=so(Ba.sentOrders).map(t=>({...t,state:"unknown",report:Af,isInTicket:!1}));ir.forEach(Of);function Rf(){Ba.sentOrders=JSON.stringify(ir.filter(({state:t})=>t!=="done")),cs()}function rr(t,r,e){t.state!=="done"&&Object.assign(t,{state:r,report:e}),Rf()}function Xc(t){ir=ir.filter(r=>r!==t),Rf()}function eu(t,r,e=""){let s={firstSentAt:Ve(),lastSentAt:Ve()},n=$.session?.account??0,i={order:t,market:r,account:n,key:Ju(),...s,state:"sending",isInTicket:!0};return ir.push(i),e?rr(i,"done",Zc(e)):Nf(i,!0),i}function Mf(t){t.state==="unknown"&&t.account===$.session?.account&&Nf(t,!1)}async function Nf(t,r){let e=Qe();rr(t,"sending");try{await Ro();let s=await at("/v1/orders",t.order,t.key,e);rr(t,"done",Ka(t.order,s,t.market))}catch(s){if(r&&s instanceof Vn&&s.status!=="unknown")return rr(t,"done",Zc(ct(s),s.status==="refused"?void 0:"Change the order"));t.lastSentAt=Ve(),rr(t,"unknown",Af),Of(t)}}async function Of(t){if(Qc.has(t))return;Qc.add(t);let r=`/v1/placed-order?idempotency_key=${t.key}&from=${Math.floor(t.firstSentAt)}`,e=()=>t.state==="unknown"&&t.account===$.session?.account;for(let s=0;t.state!=="done"&&ir.includes(t);){if(await ju(uv),!e())continue;let{lastSentAt:n}=t,i=Ve()-n;try{rr(t,"done",Ka(t.order,await Pe(r),t.market))}catch(l){if(s=l instanceof Vn&&l.code==="not_found"?s+1:0,s<2||i<dv)continue;await $.checkLogin(),e()&&t.lastSentAt===n&&rr(t,"done",i>pv?hv:Zc("The connection broke."))}}Qc.delete(t)}var Pf=()=>ir.filter(({isInTicket:t,account:r})=>!t&&r===$.session?.account).map(t=>{let{order:r,market:e,report:s}=t,n=fe(e,r.outcome),i=r.spend?`${n} for ${Q(r.spend)}`:`${Ce(r.shares)} ${n}`;return p`<div class="panel">
        <p>
          <b>${s?.title??"Sending\u2026"}</b> ${s?.text}
          <small>Your order of ${xs(t.firstSentAt)}: ${r.side} ${i}</small>
          <a href="/events/${e.event}?market=${e.id}">${cn(e)}</a>
        </p>
        ${s?p`<button class="close" aria-label="Dismiss" @click=${()=>Xc(t)}>✕</button>`:""}
      </div>`});var fv=1e3,mv=3e4,bv=6e4,ra=["approval_missing","approval_ended"],Lf=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Mo=t=>[...ra,...Lf,Xi].includes(t?.code??""),na=t=>JSON.stringify([t,$.session?.account??null]),Cf=()=>Rs()?.expires_at,Gs,bs,_i,No,ar,ss,xi,H,Ti,Oo,or,lr,tu,su,ia,Df,oa,If,Wf,Vf,Uf,Hf,Yf,Ff,Bf,qf,jf,zf,nu,ru,xt=class extends X{constructor(){super(...arguments);T(this,H);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.isJoining=!1;this.isSheet=!1;T(this,Gs,!1);T(this,bs);T(this,_i,!1);T(this,No,"");T(this,ar,"");T(this,ss,{order:"",state:"",time:0,waits:!1});T(this,xi);T(this,Oo,()=>{P(this,_i,!0),qr()&&qn().catch(()=>{}),this.requestUpdate()})}open(e="buy"){f(this,Oo).call(this),k(this,H,su).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let e of["focusin","pointerdown"])this.addEventListener(e,f(this,Oo));P(this,No,location.pathname)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,xi)),k(this,H,ru).call(this,!1),k(this,H,Ti).call(this,location.pathname!==f(this,No))}get answer(){return this.sent?.report??this.failure}get sending(){return this.isJoining?"Getting play money\u2026":this.sent?.state!=="sending"?"":(this.sent.order.time_in_force!=="gtc"||Number(f(this,bs)?.value.filled))&&this.market.taker_delay_ms?`Waiting ${yl(this.market)}\u2026`:"Sending\u2026"}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(s?.series&&s.event!==this.market.event||k(this,H,Ti).call(this),P(this,Gs,!1),this.side==="sell"&&(this.amount=f(this,H,tu))),f(this,Gs)||(this.price=Od(f(this,H,or)))}updated(){k(this,H,Df).call(this)}render(){let{market:e,outcome:s,side:n}=this,i=fe(e,s),l=gl(f(this,H,or)),c=typeof l=="string"?void 0:k(this,H,oa).call(this,l),d=typeof l=="string"||!c?void 0:Pd(e,l,c),m=k(this,H,Yf).call(this,l,c),v=b=>{b.preventDefault(),!(typeof l=="string"||this.sending||this.answer)&&(to()||qr()?k(this,H,zf).call(this,l):$.session?.address?$.session.account?Mo(c)?k(this,H,qf).call(this,c):k(this,H,nu).call(this,eu(k(this,H,If).call(this,l),e)):Br("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0})))};return p`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:b})=>k(this,H,ru).call(this,b==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${yl(e)} delay`,ll(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:Qt}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?ti(e,e):""}
      <div class="bar">
        ${gt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,b=>k(this,H,su).call(this,b))}
        ${gt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,b=>{this.kind=b,k(this,H,ia).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(b=>p`<label class=${b}
              ><input
                type="radio"
                name="outcome"
                .checked=${b===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:b}))}
              /><span>${fe(e,b)}</span><b class="live">${Hn(e,b,n)}</b></label
            >`)}
      </fieldset>
      ${k(this,H,Vf).call(this,i)} ${k(this,H,Uf).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Cd(n,i,d,$.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${k(this,H,Ff).call(this,l,c)}</p>
          <button class="send" ?disabled=${!!m||!!this.sending}>
            ${this.sending||m||k(this,H,Hf).call(this,c,`${n==="buy"?"Buy":"Sell"} ${i} for ${Q(d?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer&&k(this,H,Wf).call(this,this.answer)}</div>
      </div>
    </form>`}};Gs=new WeakMap,bs=new WeakMap,_i=new WeakMap,No=new WeakMap,ar=new WeakMap,ss=new WeakMap,xi=new WeakMap,H=new WeakSet,Ti=function(e=!0){let{sent:s}=this;this.sent=this.failure=void 0,s&&(s.isInTicket=!1,e&&s.state==="done"?Xc(s):cs())},Oo=new WeakMap,or=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},lr=function(){let e=$.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},tu=function(){return f(this,H,lr)?Hs(f(this,H,lr)):""},su=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":f(this,H,tu)),this.side=e,k(this,H,ia).call(this)},ia=function(){k(this,H,Ti).call(this),P(this,Gs,!1),this.requestUpdate()},Df=function(){let e=gl(f(this,H,or));if(typeof e=="string"||f(this,ss).waits||this.answer)return;let s={order:na(e),approval:Cf(),price:e.price},n=JSON.stringify(s),i=`${$.books.get(this.market.id)?.version} ${$.balances?.cash} ${this.market.state}`;if(n===f(this,ss).order&&i===f(this,ss).state)return;let c=!f(this,_i)&&!$.session?.address&&k(this,H,oa).call(this,e)?mv:n===f(this,ss).order?fv:0,d=c&&f(this,ss).time+c-Qe();if(d>0){clearTimeout(f(this,xi)),P(this,xi,setTimeout(()=>this.requestUpdate(),d));return}P(this,ss,{order:n,state:i,time:Qe(),waits:!0}),at("/v1/orders/preview",e).then(m=>{P(this,bs,{...s,value:m}),P(this,ar,"")}).catch(m=>{P(this,ar,ct(m)),f(this,_i)&&f(this,bs)?.price!==e.price&&P(this,bs,void 0),m.status!=="rejected"&&(f(this,ss).state="")}).finally(()=>{f(this,ss).waits=!1,this.requestUpdate()})},oa=function(e){let s=f(this,bs);if(!s||Mo(s.value)&&s.approval!==Cf())return;let i=this.kind==="market"&&!f(this,Gs)&&!(e.spend&&za(e,s.value))?s.price:e.price;return s.order===na({...e,price:i})?s.value:void 0},If=function(e){return e.shares&&k(this,H,oa).call(this,e)?{...e,price:f(this,bs).price}:e},Wf=function({title:e,text:s,next:n="New order"}){let{sent:i}=this,l=i?.market.id!==this.market.id&&i?.market.series,c=()=>i?.state==="unknown"?Mf(i):k(this,H,ia).call(this);return p`<h3 aria-level=${this.isSheet?2:Qt}>${e}</h3>
      <p>${s} ${l?`This order was for the period until ${xs(l.ends_at)}.`:""}</p>
      ${/^[✓◐]/.test(e)?Sf():""}
      <button type="button" class="main" @click=${c}>${n}</button>`},Vf=function(e){let s=this.side==="buy",n=$.balances?.cash,i=c=>{this.amount=c,this.kind==="limit"&&P(this,Gs,!0)},l=()=>{this.unit=s?"money":"shares",i(Hs(s?Math.floor(Number(n??0)*100)/100:f(this,H,lr)))};return p`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${Q(n)}`:`You hold ${Ce(f(this,H,lr))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:c})=>i(c.value)}
        />
        ${s?gt("unit","Amount in",{money:_e||"$",shares:"Shares"},this.unit,c=>this.unit=c):p`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(c=>p`<button type="button" @click=${()=>i(c)}>${c}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Uf=function(){let e=s=>{this.price=s,P(this,Gs,!0)};return p`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(ja(f(this,H,or),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(ja(f(this,H,or),1))}>+</button>
    </div>`},Hf=function(e,s){return e?.code===Xi?"Read the terms to trade":Mo(e)?ra.includes(e.code)?"Set a limit to trade":"Raise your limit":to()||qr()?`Buy ${fe(this.market,this.outcome)} with play money`:$.session?.address?$.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},Yf=function(e,s){let{state:n}=this.market;return $.stream.state!=="live"?"Waiting for live prices":Ue(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:!$.session||!$.status||!$.books.has(this.market.id)?"One moment\u2026":$.session.account?this.side==="sell"&&Number(e.shares)>f(this,H,lr)?`You hold ${Ce(f(this,H,lr))} ${fe(this.market,this.outcome)}`:s?s.code==="insufficient_funds"?"Not enough cash":Mo(s)?"":pd(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":f(this,ar)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Ff=function(e,s){if($.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(this.sending.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return f(this,ar);if(qr()&&["ok","insufficient_funds","account_missing"].includes(s.code))return k(this,H,Bf).call(this);if(s.code==="insufficient_funds"&&$.session?.address)return _e?"Buy less, or sell some shares.":p`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===Xi)return"Accept the exchange\u2019s terms before you buy.";if(ra.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Lf.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return zu[s.code]??Ut(s.message);if(to())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,i]=[Number(s.filled),Number(s.rests)],l=za(e,s);if(n&&this.market.taker_delay_ms){let m=i?" The rest waits in the book.":l?" The rest is dropped.":"";return`Fills after ${yl(this.market)} if still on offer. You cannot cancel meanwhile.${m}`}if(i)return`${n?`${Ce(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;if(l)return`Only this much fills at ${this.price} or better. The rest is dropped.`;let[c,d]=[s.fills[0]?.price,s.fills.at(-1)?.price];return c&&d&&c!==d?`Fills now, at prices from ${Nt(c)} to ${Nt(d)}.`:n?"Fills now, from the best price on.":""},Bf=function(){return p`You join with free ${_e}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},qf=async function({code:e}){try{await ut(),e===Xi?await hd():ra.includes(e)?Rs()||await Xr():await ao()}catch(s){this.failure={title:"\u2715 Not approved",text:Ut(ct(s)),next:"Try again"}}Mo(f(this,bs)?.value)&&P(this,bs,void 0),f(this,ss).order="",this.requestUpdate()},jf=async function(){let e=this.isSheet,s=await(await qn()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),s},zf=async function(e){let[s,n,i]=[this.market,Qe(),!qr()];this.isJoining=!0;try{if(i)await sc(to());else if(!await k(this,H,jf).call(this))return;let l=this.market.event!==s.event&&"The period ended while you joined.",c=Qe()-n>bv&&"You have joined, but prices may have moved meanwhile.",d=i&&gl(f(this,H,or)),m=typeof d=="object"&&na({...d,price:e.price})===na(e);k(this,H,nu).call(this,eu(m?d:e,s,l||c||""))}catch(l){this.failure={title:"\u2715 Not placed",text:Vt(l),next:"Try again"}}finally{this.isJoining=!1}},nu=function(e){this.sent=e,this.querySelector("form")?.getClientRects().length||k(this,H,Ti).call(this,!1)},ru=function(e){this.isSheet=e,!e&&this.sent&&this.sent.state!=="done"&&k(this,H,Ti).call(this),document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},_([Te({attribute:!1})],xt.prototype,"market",2),_([Te({attribute:!1})],xt.prototype,"outcome",2),_([D()],xt.prototype,"side",2),_([D()],xt.prototype,"kind",2),_([D()],xt.prototype,"unit",2),_([D()],xt.prototype,"amount",2),_([D()],xt.prototype,"price",2),_([D()],xt.prototype,"isJoining",2),_([D()],xt.prototype,"sent",2),_([D()],xt.prototype,"failure",2),_([D()],xt.prototype,"isSheet",2),xt=_([Z("order-ticket")],xt);var gv=4e3,la,cr=class extends X{constructor(){super(...arguments);this.path="";this.name="";this.outcome="";T(this,la,async()=>{let e=location.origin+this.path;try{return await navigator.share({title:this.name,url:e})}catch(s){if(s instanceof DOMException&&s.name==="AbortError")return}try{await navigator.clipboard.writeText(e),this.outcome="copied",setTimeout(()=>this.outcome="",gv)}catch{this.outcome="shown",await this.updateComplete,this.querySelector("input")?.select()}})}render(){return p`<button type="button" @click=${f(this,la)}>Share</button>
      <small aria-live="polite">${this.outcome==="copied"?"Link copied":""}</small>
      ${this.outcome==="shown"?p`<input type="text" readonly aria-label="Link to copy" .value=${location.origin+this.path} />`:""}`}};la=new WeakMap,_([Te({attribute:!1})],cr.prototype,"path",2),_([Te({attribute:!1})],cr.prototype,"name",2),_([D()],cr.prototype,"outcome",2),cr=_([Z("share-button")],cr);var Kf={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Gf(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>Kf[n]));return r.rules_changed&&s.add("rules"),s.size?p`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:i,changed_at:l})=>p`<small>The ${Kf[n]} at first, last changed ${_s(l)}:</small>
          <p class="text">${i||"None."}</p>`)}
    ${e.length?"":p`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function Jf(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:i})=>i==="rules").map(({before:i})=>i),n=[...new Set([t.rules,r.rules])].filter(i=>i&&!s.includes(i));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var Js,Qs,kn,Po,Co,Bt,Lo,Re,Qf,iu,Zf,Xf,ur,em,aa,tm,Ei=class extends X{constructor(){super(...arguments);T(this,Re);this.slug="";this.follows=!1;T(this,Js,0);T(this,Qs,"yes");T(this,kn);T(this,Po);T(this,Co,!1);T(this,Bt,new mt(()=>k(this,Re,Xf).call(this)));T(this,Lo,()=>{P(this,Co,!0),f(this,Bt).start()})}connectedCallback(){super.connectedCallback(),P(this,Po,setInterval(()=>k(this,Re,Zf).call(this),dd))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(f(this,Po)),(e=f(this,kn))==null||e.call(this),P(this,kn,void 0)}willUpdate(e){if(!e.has("slug"))return k(this,Re,Qf).call(this);f(this,Bt).value=void 0,P(this,Qs,ze("side")==="no"?"no":"yes"),f(this,Bt).start()}render(){return f(this,Bt).show(e=>k(this,Re,em).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!ze("side"))return;let s=ze("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};Js=new WeakMap,Qs=new WeakMap,kn=new WeakMap,Po=new WeakMap,Co=new WeakMap,Bt=new WeakMap,Lo=new WeakMap,Re=new WeakSet,Qf=function(){let e=f(this,Bt).value,s=e&&this.follows&&po(this.slug)?.current;if(!s||(f(this,Bt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:i})=>i===f(this,Js))]??s.markets[0];n&&k(this,Re,ur).call(this,n.id)},iu=async function(){let e=f(this,Co)||$.session?.scopes.includes("operator");if(this.follows)return(await ic(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await St(s,e?0:2),i=Number(ze("market"));return i&&!n.markets.some(({id:l})=>l===i)?St(s,0):n},Zf=async function(){let e=f(this,Bt).value;if(this.follows||!e?.markets.some(n=>ld(n,$.fresh(n))))return;let s=await k(this,Re,iu).call(this).catch(()=>e);f(this,Bt).value===e&&(f(this,Bt).value=s),this.requestUpdate()},Xf=async function(){let e=await k(this,Re,iu).call(this),s=f(this,Bt).value?f(this,Js):Number(ze("market")),n=e.markets.find(({id:i})=>i===s)??ul(e.markets)[0];return n&&this.isConnected&&k(this,Re,ur).call(this,n.id),e},ur=function(e,s=f(this,Qs)){var n;P(this,Qs,s),(e!==f(this,Js)||!f(this,kn))&&((n=f(this,kn))==null||n.call(this),P(this,kn,$.follow(e)),P(this,Js,e)),this.requestUpdate()},em=function(e){Zt(Hr(e));let s=bf(e.markets.map(S=>$.fresh(S))),n=s.find(({id:S})=>S===f(this,Js));if(!n)return p`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[i,l]=[fe(n,"yes"),fe(n,"no")],c=s.length>1,d=[nd(e),al(e,s,_s),rd(s)],m=$.session?.scopes.includes("operator"),v=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",b=(c?e:n).description||e.description||v,w=e.series?po(e.series.name):void 0,A=Ue(n)&&!(this.follows&&n.result===null),M=n.source||n.source_url?n:e;return p`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${cl(e)}
              <div>
                <small
                  >${e.category?p`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${d.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Hr(e)}</h1>
              </div>
            </header>
            <p>
              <span
                >${b||(e.kind==="independent"?`${i} pays ${Q(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${Q(1)}.`:`Exactly one answer wins. Its YES pays ${Q(1)}, and so does NO of every other answer.`)}</span
              >
              <a href="#rules">Full rules</a>
            </p>
            ${c&&n.description&&n.description!==b?p`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            <share-button
              .name=${Hr(e)}
              .path=${this.follows?no(this.slug):Fr(e.slug)}
            ></share-button>
            ${Gf(e,n)} ${kp(e,n,f(this,Lo))}
          </section>
          ${e.series?p`<section class="panel bar">
                  ${ti(e,n)}
                  ${w&&w.current.id!==e.id?p`<a class="button main" href=${no(w.name)}>Go to the present period</a>`:p`<p class="soft">${i} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${c?p`<ul class="outcomes">
                  ${s.map(S=>k(this,Re,tm).call(this,S))}
                </ul>`:""}
          ${vf(n,S=>k(this,Re,aa).call(this,n.id,S,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&w?[yv(w),fp(w.past,n)]:""}
          ${yf(n.evidence?n:Xl(s)??n)}
          <div class="pair">
            <section ?hidden=${A}>
              <div class="bar">
                <h2>Order book${c?` of ${n.name}`:""}</h2>
                ${gt("book","Show prices of",{yes:i,no:l},f(this,Qs),S=>k(this,Re,ur).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${f(this,Qs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${vv({...n,rules:Jf(e,n),source:M.source,source_url:M.source_url},n)}
        </div>
        ${m?p`<catalogue-editor .about=${e} .market=${n} @saved=${f(this,Lo)}></catalogue-editor>`:A?gf(n,s):p` <order-ticket
                  .market=${n}
                  .outcome=${f(this,Qs)}
                  @outcome=${({detail:S})=>k(this,Re,ur).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${A||m?"":p`<div class="buy">
              ${c?p`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>p` <button class="button ${S}" @click=${()=>k(this,Re,aa).call(this,n.id,S,"buy")}>
                    Buy ${fe(n,S)} <b class="live">${Hn(n,S)}</b>
                  </button>`)}
            </div>`}`},aa=function(e,s,n){k(this,Re,ur).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},tm=function(e){let s=e.id===f(this,Js);return p`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>k(this,Re,ur).call(this,e.id)}>${e.name}</button>
      </h2>
      ${ad(e)}
      ${Ue(e)?"":["yes","no"].map(n=>p`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>k(this,Re,aa).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Hn(e,n)}</b>
                </button>`)}
    </li>`},_([Te({attribute:!1})],Ei.prototype,"slug",2),_([Te({type:Boolean})],Ei.prototype,"follows",2),Ei=_([Z("event-page")],Ei);function yv({past:t}){return $.learn($.positions.map(({market:r})=>r)).catch(()=>{}),$.positions.flatMap(r=>{let e=t.find(({event:i})=>i===$.markets.get(r.market)?.event),s=["yes","no"].filter(i=>Number(r[i]));if(!e||!s.length)return[];let n=s.map(i=>`${Ce(r[i])} ${fe($.markets.get(r.market),i)}`).join(" and ");return p`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${xs(e.ends_at)} wait for the answer.
    </p>`})}function vv(t,r){let e=Ue(r)?"The market is closed.":"when the operator closes the market.";return p`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?p`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?p`<dt>Source</dt>
              <dd>${Gc(t)}</dd>`:""}
      ${r.starts_at&&!r.series?p`<dt>Start</dt>
              <dd>${_s(r.starts_at)}.</dd>`:""}
      <dt>${Ue(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${_s(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var nm=50,sm=5,wv=15e3,ou=()=>`payouts told ${$.session?.address}`;function rm(t){je[ou()]=JSON.stringify([...so(je[ou()]),t].slice(-nm))}async function $v(t){let r=`payouts from ${t}`,e=je[r],s=`kind=redeem&from=${Number(e)||0}&limit=${e?nm:1}`,{data:n}=await Pe(`/v1/activity?${s}`);if(t!==$.session?.address)return[];je[r]=String(n[0]?n[0].time+1:e??0);let i=so(je[ou()]);return e?n.filter(({market:l})=>!i.includes(l)):[]}var Io,dr,Do=class extends X{constructor(){super(...arguments);this.payouts=[];T(this,Io,"");T(this,dr);this.readAgain=()=>{P(this,dr,void 0),this.requestUpdate()}}firstUpdated(){ud(this.readAgain)}willUpdate(){let e=$.session?.account&&$.session.address||"";e!==f(this,Io)&&([zi(this,Io)._,zi(this,dr)._,this.payouts]=[e,void 0,[]]),!(!e||!$.status?.history||document.hidden||f(this,dr)===Ji())&&(P(this,dr,Ji()),$v(e).then(s=>this.payouts=[...new Map([...s,...this.payouts].map(n=>[n.market,n])).values()],()=>setTimeout(this.readAgain,wv)))}render(){if(!this.payouts.length)return"";let e=this.payouts.slice(0,sm);return $.learn(e.map(({market:s})=>s)).catch(()=>{}),p`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${()=>this.payouts=[]}>✕</button>
      </div>
      <ul>
        ${e.map(kv)}
      </ul>
      ${this.payouts.length>sm?p`<a href="/portfolio">More results are in your history</a>`:""}
    </section>`}};Io=new WeakMap,dr=new WeakMap,_([D()],Do.prototype,"payouts",2),Do=_([Z("last-visit")],Do);function kv({market:t,amount:r}){let e=$.markets.get(t);return p`<li>
    ${e?p`<a href="/events/${e.event}?market=${e.id}">${cn(e)}</a>`:""}
    <p>${e?.result?p`<b>${As(e)}.</b>`:""} ${dl(r)}.</p>
  </li>`}var im={profit:"Profit",volume:"Money traded"},Sv=100,Tv=1e4,lu="/v1/leaderboard/me",Wo,pr,Vo,hr,fr,Ls,Sn,ns,om,lm,am,ca,Ai=class extends X{constructor(){super(...arguments);T(this,ns);this.sort="profit";this.trouble="";T(this,Wo,!1);T(this,pr);T(this,Vo);T(this,hr,[]);T(this,fr);T(this,Ls,new mt(async()=>{_e&&P(this,hr,(await St("/v1/play",5)).seasons);let e=f(this,fr)??P(this,fr,f(this,hr).find(({ended_at:n})=>!n)?.id),s=`sort=${this.sort}&limit=${Sv}${e?`&season=${e}`:""}`;return St(`/v1/leaderboard?${s}`,f(this,Wo)?0:5)}));T(this,Sn,new mt(()=>Pe(lu)))}connectedCallback(){super.connectedCallback(),f(this,Ls).start(),P(this,Vo,setInterval(()=>document.hidden||f(this,Ls).start(),Tv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Vo))}willUpdate(){let e=$.session?.account;e!==f(this,pr)&&(P(this,pr,e),f(this,Sn).value=void 0,e&&f(this,Sn).start())}render(){return Zt("Leaderboard"),p`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${gt("sort","Rank by",im,this.sort,e=>{this.sort=e,f(this,Ls).start()})}
          </div>
          ${f(this,hr).length?k(this,ns,om).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${_e&&`Amounts are in ${_e}.`}
          </p>
          ${f(this,Ls).show(({data:e})=>k(this,ns,lm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${f(this,pr)?f(this,Sn).show(({name:e})=>k(this,ns,am).call(this,e),2):p`<p>Only traders who choose to appear are listed. <a href="/portfolio">${_e?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Wo=new WeakMap,pr=new WeakMap,Vo=new WeakMap,hr=new WeakMap,fr=new WeakMap,Ls=new WeakMap,Sn=new WeakMap,ns=new WeakSet,om=function(){return p`<select class="seasons" aria-label="Season" @change=${({target:s})=>{P(this,fr,Number(s.value)),f(this,Ls).value=void 0,f(this,Ls).start(),this.requestUpdate()}}>
      ${f(this,hr).map(({id:s,name:n,began_at:i,ended_at:l})=>p`<option value=${s} .selected=${s===f(this,fr)}>
            ${n}, ${l?`${an(i)} to ${an(l)}`:`since ${an(i)}`}
          </option>`)}
      <option value="0" .selected=${!f(this,fr)}>All time</option>
    </select>`},lm=function(e){if(!e.length)return p`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=$.session?.scopes.includes("operator");return p`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${_e?"Traded":im.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:i,profit:l,volume:c})=>{let{text:d,tone:m}=Mt(l,Be),v=()=>k(this,ns,ca).call(this,at("/v1/operator/leaderboard/remove",{name:i}));return p`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${i}</bdi></b> ${i===f(this,Sn).value?.name?p`<span class="soft">(you)</span>`:""}
              ${s?p`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${d}</td>
            <td>${Be(c)}</td>
          </tr>`})}
      </tbody>
    </table>`},am=function(e){let s=n=>{n.preventDefault(),k(this,ns,ca).call(this,on(lu,{name:this.querySelector("#name").value}))};return p`<p>
        ${e?p`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${s}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?p`<button @click=${()=>k(this,ns,ca).call(this,ln(lu))}>Leave the leaderboard</button>`:""}`},ca=async function(e){this.trouble="",await e.catch(s=>this.trouble=Ut(ct(s))),P(this,Wo,!0),await Promise.all([f(this,Ls).start(),f(this,pr)&&f(this,Sn).start()])},_([D()],Ai.prototype,"sort",2),_([D()],Ai.prototype,"trouble",2),Ai=_([Z("leaderboard-page")],Ai);var _v=2e4,xv=3e4,Ev=3;function Av(){if(!$.hasLostLogin)return"";let t=()=>{$.hasLostLogin=!1,cs()},r=({target:e})=>e.dispatchEvent(new Event("connect",{bubbles:!0}));return p`<div class="panel">
    <p>
      <b>Your login has ended</b>
      ${navigator.cookieEnabled&&Md()?"Your cash and shares are safe.":"Allow cookies for this site to stay logged in."}
      <button class="plain link" @click=${r}>Continue</button>
    </p>
    <button class="close" aria-label="Dismiss" @click=${t}>✕</button>
  </div>`}var Ho,au,Uo=class extends X{constructor(){super(...arguments);T(this,Ho);this.payouts=[]}connectedCallback(){super.connectedCallback(),$.listeners.add(e=>{if(e.kind!=="payout")return;if($.status?.history&&(document.hidden||Ve()-e.time>xv))return document.querySelector("last-visit")?.readAgain();let s=e;rm(s.market),this.payouts=[...this.payouts,s].slice(-Ev),$.learn([s.market]).catch(()=>{}),setTimeout(()=>k(this,Ho,au).call(this,s),_v)})}render(){return p`<div class="notices" role="status">
      ${Vd()}${Av()}${Pf()}
      ${this.payouts.map(e=>{let s=$.markets.get(e.market);return p`<div class="panel">
          <p>
            <b>${dl(e.amount)}</b>
            ${s?p`<a href="/events/${s.event}?market=${s.id}">${cn(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>k(this,Ho,au).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Ho=new WeakSet,au=function(e){this.payouts=this.payouts.filter(s=>s!==e)},_([D()],Uo.prototype,"payouts",2),Uo=_([Z("page-notices")],Uo);var cm=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],Rv=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],Mv=3,Nv=2e3,Ov=15e3,Pv=1e4;async function Cv(t,r,e,s){let{available:n}=await ut();return n&&!Rs()?.may_withdraw&&!await Xr()?!1:(await s(),await(n?at("/v1/withdrawals",{amount:e}):Kd(t,r,e)),!0)}var ua=()=>bt()===dn;function Lv(t){let{claimed_from:r,withdrawal_seconds:e}=$.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,i=`wallet ${Fs($.session.address)}`;return r===null?`It can be paid to ${i} about ${n} later.`:t&&t<Number(r)?`Below ${Q(r)}, you come back after about ${n} and have it paid to ${i}.`:`It arrives in ${i} by itself, about ${n} later.`}var Is,mr,Ri,Mi,Pt,Ni,Yo,Fo,Oi,gs,br,Tn,Pi,ue,da,um,cu,dm,uu,pm,hm,du,fm,mm,bm,pa,gm,ym,vm,wm,Ds=class extends X{constructor(){super(...arguments);T(this,ue);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";T(this,Is);T(this,mr,!1);T(this,Ri,!1);T(this,Mi);T(this,Pt);T(this,Ni);T(this,Yo,0);T(this,Fo,0);T(this,Oi,"");T(this,gs);T(this,br,[]);T(this,Tn,[]);T(this,Pi);T(this,pa,async e=>{e.preventDefault();let[s,n]=[bt(),Ot(this.amount)],{session:i,status:l}=$;if(!(!s||!n||!i?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let c=f(this,Pt);await Cv(s,i.address,Un(n),()=>k(this,ue,pm).call(this,c))&&(this.amount="",P(this,Mi,void 0),await k(this,ue,du).call(this),this.done=`${Q(n-Number(f(this,Pt)?.fee??0))} will be paid out.`)}else await k(this,ue,hm).call(this,s,Un(n))||(await ml(s,Un(n),c=>this.step=c),await k(this,ue,cu).call(this),this.done=`${Q(n)} is in your cash.`)}catch(c){this.trouble=Vt(c)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),k(this,ue,da).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Pi))}render(){let{session:e,status:s}=$;if(!s||!e?.address)return p`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!s.vault)return p`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...s.vault.relays&&{send:"Send"}};return p`<section class="panel money" aria-label="Deposit and withdraw">
      ${Yr("money","Direction",n,this.tab,i=>{this.tab=i,i==="withdraw"&&k(this,ue,uu).call(this),this.trouble=this.done="",f(this,gs)?.forgetNews()})}
      ${s.vault.relays?p`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${k(this,ue,fm).call(this)}</div>
      ${f(this,mr)?p`<small>Your wallet is on another network. This exchange uses ${md(s.vault.chain_id)}.</small>`:""}
      ${f(this,Ni)&&Xt()?.available===!1?p`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${f(this,Ri)?p`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${k(this,ue,ym).call(this)} ${k(this,ue,vm).call(this)} ${k(this,ue,gm).call(this)}
    </section>`}};Is=new WeakMap,mr=new WeakMap,Ri=new WeakMap,Mi=new WeakMap,Pt=new WeakMap,Ni=new WeakMap,Yo=new WeakMap,Fo=new WeakMap,Oi=new WeakMap,gs=new WeakMap,br=new WeakMap,Tn=new WeakMap,Pi=new WeakMap,ue=new WeakSet,da=async function(){await Promise.all([k(this,ue,cu).call(this),k(this,ue,du).call(this),k(this,ue,dm).call(this),k(this,ue,um).call(this),(!f(this,Pt)||this.tab==="withdraw"&&Qe()>=f(this,Fo))&&k(this,ue,uu).call(this)]),clearTimeout(f(this,Pi)),this.isConnected&&P(this,Pi,setTimeout(()=>k(this,ue,da).call(this),Nv))},um=async function(){let e=$.status?.vault;f(this,gs)||!e||!(e.relays||ua())||(P(this,gs,await Id(import("./relay-forms-S4JG7FY3.js")).catch(s=>{P(this,Oi,Vt(s))})),this.requestUpdate())},cu=async function(){let[e,s]=[bt(),$.session?.address];if(!(!e||ua()||!s||!$.status?.vault)){try{P(this,Is,await wd(e,s)),P(this,mr,f(this,Is)===void 0)}catch{P(this,Is,void 0),P(this,mr,!1)}f(this,mr)||(f(this,Ni)??P(this,Ni,await bl(e,s).catch(()=>{}))),this.requestUpdate()}},dm=async function(){!$.session?.account||Qe()<f(this,Yo)||(P(this,Yo,Qe()+Ov),await ut().catch(()=>{}))},uu=async function(){!$.session?.account||!$.status?.vault||(P(this,Fo,Qe()+Pv),P(this,Pt,await Pe("/v1/withdrawal-terms").catch(()=>f(this,Pt))),this.requestUpdate())},pm=async function(e){if(P(this,Pt,await Pe("/v1/withdrawal-terms")),Number(f(this,Pt).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${ol(f(this,Pt).fee)}. Nothing was withdrawn.`)},hm=async function(e,s){if(!f(this,gs)||!$.status?.vault?.relays||f(this,Ni)||Bn(e))return!1;try{return await f(this,gs).pay(e,s),!0}catch(n){if(Rv.includes(String(hl(n))))return!1;throw n}},du=async function(){if(!$.session?.account||!$.status?.vault)return;let e=`${$.session.account} ${$.balances?.cash}`;if(!f(this,br).length&&!f(this,Ri)&&e===f(this,Mi))return;let s=await Pe("/v1/withdrawals").catch(()=>{});P(this,br,s?.data??f(this,br)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==f(this,Tn)[0]?.id&&(this.done=""),P(this,Tn,s?.paid??f(this,Tn)),P(this,Ri,!s),P(this,Mi,e),this.requestUpdate()},fm=function(){return this.tab==="send"||this.tab==="deposit"&&ua()?!f(this,gs)&&f(this,Oi)?p`<p role="alert">${f(this,Oi)}</p>`:f(this,gs)?this.tab==="send"?p`<wallet-transfer></wallet-transfer>`:p`<passkey-deposit></passkey-deposit>`:p`<div class="bars"><span></span><span></span></div>`:p`<form @submit=${f(this,pa)}>
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.amount}
        ?disabled=${this.works}
        @input=${({target:e})=>this.amount=e.value}
      />
      ${this.tab==="deposit"?k(this,ue,mm).call(this):k(this,ue,bm).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},mm=function(){let e=$.session.address,s=Ot(this.amount),n=s&&f(this,Is)!==void 0&&s>f(this,Is),i=bt()?n?"Your wallet holds less":s?`Deposit ${Q(s)}`:"Enter an amount":"Open the wallet first";return p` <small
        >Wallet ${Fs(e)}${f(this,Is)===void 0?"":` holds ${Ce(f(this,Is))}`}</small
      >
      ${this.step?Ya([...cm.slice(0,-1),vd()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||f(this,gs)?.isPaying()||!s||!!n||!bt()}
      >
        ${this.works?cm[this.step||1]:i}
      </button>`},bm=function(){let e=Number($.balances?.cash??0),[s,n]=[Number(f(this,Pt)?.minimum??0),Number(f(this,Pt)?.fee??0)],i=Ot(this.amount)??0,l=i>=e&&!Number($.balances?.locked),d=[[!i,"Enter an amount"],[i>e,"More than your cash"],[i<s&&!l,"Less than the minimum"],[i<=n,"Not more than the fee"],[ua()&&i-n<Number($.status.vault.claimed_from),"Too little to arrive by itself"],[!bt(),"Open the wallet first"]].find(([m])=>m)?.[1];return p` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${ol(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Hs(e)}. Your agents must have none.`:""}
        ${Lv(Math.max(0,i-n))}
      </small>
      ${n?p`<p>The fee is ${ol(n)}.${d?"":p` You receive <b>${Q(i-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!f(this,Pt)||!!d}>
        ${this.works?"Confirm in your wallet":d??`Withdraw ${Q(i)}`}
      </button>`},pa=new WeakMap,gm=function(){let[e,s]=[Rs(),Xt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/kl,i=()=>{Sl(0).catch(l=>this.trouble=Vt(l))};return p`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${Ce(n*24)} hours`}, until ${an(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${ao}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&p`<button @click=${i}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},ym=function(){let e=f(this,br);return e.length?p`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],i=["In the next payout",s.payable_at?`Safety wait until ${td(s.payable_at)}`:"Safety wait","Paid to your wallet"];return p`<p><b>${Q(s.amount)}</b></p>
          ${Ya(i,n)}
          ${s.automatic?p`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?p`<button class="main" ?disabled=${this.works||!bt()} @click=${()=>k(this,ue,wm).call(this,s)}>Have ${Q(s.amount)} paid</button>`:""}`})}
    </div>`:""},vm=function(){return f(this,Tn).length?p`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${f(this,Tn).slice(0,Mv).map(({amount:e,transaction:s})=>p`<p>
              <b>${Q(e)}</b> <small title=${s}>Transaction ${Fs(s)}</small>
            </p>`)}
    </div>`:""},wm=async function({id:e}){this.trouble=this.done="",this.works=!0,await gd(bt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=Vt(s)),this.works=!1,await k(this,ue,da).call(this)},_([D()],Ds.prototype,"tab",2),_([D()],Ds.prototype,"amount",2),_([D()],Ds.prototype,"step",2),_([D()],Ds.prototype,"works",2),_([D()],Ds.prototype,"trouble",2),_([D()],Ds.prototype,"done",2),Ds=_([Z("money-panel")],Ds);var pu=864e5,Dv={Day:pu,Week:7*pu,Month:30*pu,All:1/0},Iv={Day:"Day",Week:"Week",Month:"Month",All:"All"},gr,yr,Ci,ha,$m,Bo=class extends X{constructor(){super(...arguments);T(this,ha);this.range="All";T(this,gr,[]);T(this,yr,new mt(async()=>{let e=Ve();return{now:e,...await Pe(`/v1/profit?from=${Math.max(0,e-Dv[this.range])}`)}}));T(this,Ci,({kind:e})=>{if(e!=="fill"&&e!=="payout"||f(this,gr).length>1)return;let s=()=>{f(this,gr).shift(),f(this,yr).start()};f(this,gr).push(setTimeout(s,Qi),setTimeout(s,5*Qi))})}connectedCallback(){super.connectedCallback(),$.listeners.add(f(this,Ci)),f(this,yr).start(),f(this,Ci).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),$.listeners.delete(f(this,Ci)),f(this,gr).splice(0).forEach(clearTimeout)}render(){return p`<section class="panel profit" aria-label="Realized profit">
      ${f(this,yr).show(e=>k(this,ha,$m).call(this,e),2)}
    </section>`}};gr=new WeakMap,yr=new WeakMap,Ci=new WeakMap,ha=new WeakSet,$m=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),i=[],l=(m,v)=>i.push([Math.max(m,(i.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)i.length&&l(m-1,i.at(-1)[1]),l(m,Number(v)-n);let{text:c,tone:d}=Mt(i.at(-1)?.[1]??0);return i.length&&l(s,i.at(-1)[1]),p`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${d}>${c}</dd>
          </div>
        </dl>
        ${gt("profit-range","Time shown",Iv,this.range,m=>{this.range=m,f(this,yr).start()})}
      </div>
      ${e.length>1?p`<price-chart .scale=${of} .lines=${[{name:"Profit",chosen:!0,points:i}]}></price-chart>`:p`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},_([D()],Bo.prototype,"range",2),Bo=_([Z("profit-chart")],Bo);var km=jr(class extends pn{constructor(t){if(super(t),t.type!==Bs.PROPERTY&&t.type!==Bs.ATTRIBUTE&&t.type!==Bs.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!Yd(t))throw Error("`live` bindings can only contain a single expression")}render(t){return t}update(t,[r]){if(r===Wn||r===Qt)return r;let e=t.element,s=t.name;if(t.type===Bs.PROPERTY){if(r===e[s])return Wn}else if(t.type===Bs.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(s))return Wn}else if(t.type===Bs.ATTRIBUTE&&e.getAttribute(s)===r+"")return Wn;return Kr(t),r}});var Sm="/v1/privacy",qo,_n,fa,Tm,Li=class extends X{constructor(){super(...arguments);T(this,fa);this.trouble="";T(this,qo);T(this,_n,new mt(()=>Pe(Sm)))}willUpdate(){let e=$.session?.account;e!==f(this,qo)&&(P(this,qo,e),f(this,_n).value=void 0,e&&f(this,_n).start())}render(){let e=f(this,_n).value;if(!e)return"";let s=this.asked??e.public_positions;return p`<label class="option"
        ><input
          type="checkbox"
          .checked=${km(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>k(this,fa,Tm).call(this,!s)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&p`<p class="down" role="alert">${this.trouble}</p>`}`}};qo=new WeakMap,_n=new WeakMap,fa=new WeakSet,Tm=async function(e){this.trouble="",this.asked=e;try{f(this,_n).value=await on(Sm,{public_positions:e})}catch(s){this.trouble=Ut(ct(s)),await f(this,_n).start()}this.asked=void 0},_([D()],Li.prototype,"trouble",2),_([D()],Li.prototype,"asked",2),Li=_([Z("public-positions")],Li);var Wv=1e4,_m=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),hu=()=>{ut().catch(()=>{})},zo,xn,Di,Ii,Wi,Ko,Zs,fu,xm,Em,jo=class extends X{constructor(){super(...arguments);T(this,Zs);this.tab="positions";T(this,zo);T(this,xn,[]);T(this,Di,null);T(this,Ii,new mt(()=>k(this,Zs,fu).call(this,null)));T(this,Wi);T(this,Ko,({kind:e})=>{e==="transfer"&&hu(),!(this.tab!=="history"||f(this,Wi))&&P(this,Wi,setTimeout(()=>{P(this,Wi,void 0),f(this,Ii).start()},Qi))})}connectedCallback(){super.connectedCallback(),$.listeners.add(f(this,Ko)),Xt()&&hu(),P(this,zo,setInterval(()=>document.hidden||!Ms()?.some(_m)||hu(),Wv))}disconnectedCallback(){super.disconnectedCallback(),$.listeners.delete(f(this,Ko)),clearInterval(f(this,zo))}render(){Zt("Portfolio");let{session:e,balances:s,positions:n,orders:i}=$;if(e&&!e.address)return p`<h1>Portfolio</h1>
        <p class="empty">
          ${_e?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${_e?"Join":"Connect wallet"}
          </button>
        </p>`;_e&&qn().catch(()=>{});let l=[...n,...i,...f(this,xn)].flatMap(({market:E})=>E??[]);$.learn(l).catch(()=>{});let c=n.flatMap(Vv),d=c.reduce((E,{held:B,now:O,paid:ee})=>E+B*(O??ee??0),0),m=c.reduce((E,{held:B,now:O,paid:ee})=>E+(O!==null&&ee!==null?B*(O-ee):0),0),v=(Ms()??[]).reduce((E,B)=>E+_m(B),0),b=c.some(({paid:E})=>E!==null),{text:w,tone:A}=Mt(m,Be),[M,S,Y]=[s?.cash,s?.locked,s?.withdrawing].map(Number),F=(E,B,O="")=>p`<div>
        <dt>${E}</dt>
        <dd class=${O}>${s||!e?.account?B:"\u2013"}</dd>
      </div>`;return p`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?p`<small>Wallet ${Fs(e.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>$.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${F("All together",Be((M||0)+(S||0)+(Y||0)+d+v),"live")}
            ${F("Cash to trade with",Be(M||0))} ${F("Set aside in orders",Be(S||0))}
            ${v?F("With your agents",Be(v)):""}
            ${b?F("Profit on your shares",w,`${A} live`):""}
          </dl>
          ${e?.account&&$.status?.history?p`<profit-chart></profit-chart>`:""}
          ${Yr("portfolio","Portfolio",{positions:`Positions ${c.length||""}`,orders:`Open orders ${i.length||""}`,history:"History"},this.tab,E=>k(this,Zs,xm).call(this,E))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Uv(c),orders:()=>p`<open-orders></open-orders>`,history:()=>$.status?.history?f(this,Ii).show(()=>k(this,Zs,Em).call(this)):p`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!_e?p`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${_e?p`<play-panel></play-panel>`:p`<money-panel></money-panel>`}
      ${e?.account?Gr(e.account,p`<rewards-panel></rewards-panel>`):""}
    </div>`}};zo=new WeakMap,xn=new WeakMap,Di=new WeakMap,Ii=new WeakMap,Wi=new WeakMap,Ko=new WeakMap,Zs=new WeakSet,fu=async function(e){let{data:s,next_cursor:n}=await Pe(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return P(this,xn,e?[...f(this,xn),...s]:s),P(this,Di,n),this.requestUpdate(),!0},xm=function(e){this.tab=e,e==="history"&&f(this,Ii).start()},Em=function(){return f(this,xn).length?p`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${f(this,xn).map(e=>p`<tr>
                <td>${Yv(e)}<small>${Ys(e.time)}</small></td>
                <td>${Mt(e.amount,Be).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${f(this,Di)?p`<p class="empty"><button @click=${()=>k(this,Zs,fu).call(this,f(this,Di))}>Show more</button></p>`:""}`:p`<p class="empty">
        Nothing yet. Every trade, payout${_e?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},_([D()],jo.prototype,"tab",2),jo=_([Z("portfolio-page")],jo);function Vv(t){let r=$.markets.get(t.market),e=r&&$.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let i=(e&&od(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:i?Number(i):null}})}function Uv(t){return t.length?p`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:i})=>{let l=n!==null&&i!==null?Mt(s*(i-n),Be):void 0,c=$.markets.get(r),d=c&&$.fresh(c),m=d&&Ue(d),v=d&&!m&&id(d,e),b=[m&&As(d),n!==null&&`bought at ${Wr(n)}`,i!==null&&v&&`now ${Wr(i)}`,i!==null&&!v&&d?.last_price&&!d.result&&`last traded at ${Wr(i)}`,d&&!m&&!v&&"nobody buys at the moment"];return p`<tr>
          <td>
            ${ki(c,e,s)} ${wn(c)}<small>${b.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${Be(s)}</td>
          <td>
            <b class="live">${i===null?"\u2013":Be(s*i)}</b
            >${l&&p`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${m?"":p`<a class="button" href=${`/events/${c?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:p`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var Hv={get deposit(){return _e?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function Yv({kind:t,side:r,outcome:e,shares:s,price:n,market:i,amount:l}){let c=i?$.markets.get(i):void 0;return t==="withdrawal"?_e?"Taken back after a cancelled question":Number(l)>0?"Withdrawal came back":$.session?.address?`Withdrawal to ${Fs($.session.address)}`:"Withdrawal":t==="redeem"?p`${Fv(c,n,s,l)} ${wn(c)}`:t==="fill"&&e&&s&&n?p`${r==="buy"?"Bought":"Sold"} ${ki(c,e,s)} at ${Nt(n)}
    ${wn(c)}`:p`${Hv[t]??(Number(l)<0?"Paid":"Received")} ${wn(c)}`}function Fv(t,r,e,s){let n=Yn(r);return!n||!e?r?`Paid out at ${Nt(r)} for ${fe(t,"yes")}`:"Paid out":Number(s)?p`Paid out ${ki(t,n,s)}`:p`Lost ${ki(t,n==="yes"?"no":"yes",e)}`}var Bv=7,ba=document.documentElement;je.theme&&(ba.dataset.theme=je.theme);function qv(){ba.dataset.theme=je.theme=kd()?"light":"dark",cs()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",un);var En,Am,Rm,Mm,ma=class extends X{constructor(){super(...arguments);T(this,En)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Ld),this.addEventListener("connect",()=>{_e?qn().then(({openDialog:e})=>e(),()=>{}):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",cs),$.start()}render(){let[e="events"]=Ga();Ro();let s=$.session?.scopes.includes("operator"),n=(i,l,c)=>p`<a href=${l} aria-current=${c?"page":Qt}>${i}</a>`;return p` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${Fn.name}, all events">${Sd()}<span>${Fn.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${$.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":p`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${wp()}
        </nav>
        ${k(this,En,Am).call(this)} ${k(this,En,Rm).call(this)}
        <button class="theme" aria-label="Change theme" @click=${qv}></button>
      </header>
      <main id="main" tabindex="-1">
        ${Dd()}${kf()}<access-notice></access-notice><last-visit></last-visit>${k(this,En,Mm).call(this,e)}
      </main>
      ${Td()}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`}};En=new WeakSet,Am=function(){let{state:e,heard:s}=$.stream;e==="live"?delete ba.dataset.connection:ba.dataset.connection=e;let i={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Qe()-s)/1e3)} s old`}[e];return p`<span class="connection" role="status">${i}</span>`},Rm=function(){let{session:e,balances:s}=$;if(!e)return"";if(e.scopes.includes("operator"))return p`<button class="plain link" @click=${()=>$.leave()}>Log out</button>`;if(_e&&!e.account)return $f();if(!e.address)return p`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=_e&&_e.length<=Bv?_e:"Cash";return p`<a class="cash" href="/portfolio"
      >${s?p`${n} <b>${Be(s.cash)}</b>`:Fs(e.address)}</a
    >`},Mm=function(e){let[,s]=Ga();if(e==="events"&&s)return p`<event-page .slug=${s}></event-page>`;if(e==="series"&&s)return p`<event-page follows .slug=${s}></event-page>`;if(e==="leaderboard")return p`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return p`<portfolio-page></portfolio-page>`;if(e==="agents")return p`<agents-page></agents-page>`;if(e==="operator")return Wd("operator",()=>import("./operator-page-KIUJDUAL.js"),()=>p`<operator-page></operator-page>`);if(e==="events")return p`<event-list></event-list>`;let n={...Tf,...Sp};return Object.hasOwn(n,e)?n[e]():(Zt("Not found"),p`<h1>There is no such page</h1>
      <p><button @click=${()=>Br("/")}>All events</button></p>`)},ma=_([Z("quorumbook-page")],ma);export{ma as Page};
