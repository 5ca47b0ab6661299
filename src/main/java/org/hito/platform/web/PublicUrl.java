package org.hito.platform.web;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Builds absolute links for other systems, from the same address as the links in mails. */
@Component
public class PublicUrl {

    private final String base;

    PublicUrl(@Value("${hito.mail.public-url:http://localhost:8080}") String base) {
        this.base = base.strip().replaceFirst("/+$", "");
    }

    /** The absolute address of a path that begins with a slash. */
    public String of(String path) {
        return base + path;
    }
}
