package org.hito.browser;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.LoadState;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the bytes transferred until a page has finished loading, including headers. */
final class PageWeight {

    /**
     * @param cold the bytes transferred on a first visit
     * @param warm the bytes transferred on a repeat visit
     */
    record Bytes(long cold, long warm) {}

    private PageWeight() {}

    /** Measures with an empty cache, in a browser that is already running. */
    static Bytes of(Browser browser, List<Cookie> cookies, String address) {
        try (BrowserContext context = browser.newContext()) {
            context.addCookies(cookies);
            Page page = context.newPage();
            CDPSession wire = context.newCDPSession(page);
            AtomicLong bytes = new AtomicLong();
            wire.on(
                    "Network.loadingFinished",
                    (JsonObject end) ->
                            bytes.addAndGet(end.get("encodedDataLength").getAsLong()));
            wire.send("Network.enable");
            long cold = weigh(page, address, bytes);
            return new Bytes(cold, weigh(page, address, bytes));
        }
    }

    private static long weigh(Page page, String address, AtomicLong bytes) {
        bytes.set(0);
        page.navigate(address);
        page.waitForLoadState(LoadState.NETWORKIDLE);
        return bytes.get();
    }
}
