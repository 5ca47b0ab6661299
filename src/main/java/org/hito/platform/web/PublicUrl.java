package org.hito.platform.web;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Builds absolute links for other systems, from the same address as the links in mails. */
@Component
public class PublicUrl {

    public static final String SETTING = "hito.mail.public-url";
    public static final String DEFAULT = "http://localhost:8080";

    private final String base;

    public PublicUrl(@Value("${" + SETTING + ":" + DEFAULT + "}") String base) {
        this.base = base.strip().replaceFirst("/+$", "");
    }

    /** The absolute address of a path that begins with a slash. */
    public String of(String path) {
        return base + path;
    }
}
