package org.hito.identity.web;

import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.ModelAndView;

/**
 * Builds the page for a link that is no longer valid. It also shows how to sign in, which is what people want when they
 * reopen the mail.
 */
public final class ExpiredLinkPage {

    private ExpiredLinkPage() {}

    /** @param why the message key of the text that says why the link is invalid and what to do */
    public static ModelAndView page(String why, Object... args) {
        ModelAndView page = new ModelAndView("identity/link-gone", "why", why).addObject("args", args);
        page.setStatus(HttpStatus.NOT_FOUND);
        return page;
    }
}
