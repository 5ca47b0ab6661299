package org.hito.command;

import java.util.HashMap;
import java.util.Map;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page that the browser opens after a command, and the flash attributes that this page receives. */
public record Redirect(String path, Map<String, Object> flash) {

    public Redirect to(String other) {
        return new Redirect(other, flash);
    }

    /** @param flashMessage a message key, or a text that is already translated */
    public Redirect notice(String flashMessage) {
        return with("notice", flashMessage);
    }

    /** @param tone {@code good}, {@code warm} or {@code bad} */
    public Redirect notice(String flashMessage, String tone) {
        return notice(flashMessage).with("noticeTone", tone);
    }

    public Redirect with(String attribute, Object value) {
        Map<String, Object> more = new HashMap<>(flash);
        more.put(attribute, value);
        return new Redirect(path, more);
    }

    /** Stores the flash attributes and returns the view name of the redirect. */
    public String send(RedirectAttributes attributes) {
        flash.forEach(attributes::addFlashAttribute);
        return "redirect:" + path;
    }
}
