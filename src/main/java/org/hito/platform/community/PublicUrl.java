package org.hito.platform.community;

import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** The address at which people reach Hito. A real installation does not know it until {@value #SETTING} is set. */
@Component
public class PublicUrl {

    public static final String SETTING = "hito.mail.public-url";

    private static final String DEFAULT = "http://localhost:${server.port:8080}${server.servlet.context-path:}";

    private final boolean known;
    private final boolean mailWaits;
    private final String base;

    public PublicUrl(Environment environment) {
        String configured = environment.getProperty(SETTING, "").strip();
        this.known = !configured.isEmpty() || environment.matchesProfiles("demo");
        this.mailWaits = !known && environment.containsProperty("spring.mail.host");
        this.base =
                (configured.isEmpty() ? environment.resolvePlaceholders(DEFAULT) : configured).replaceFirst("/+$", "");
    }

    public boolean isKnown() {
        return known;
    }

    /** Whether there is a mail server, which gets no mail because the links would be wrong. */
    public boolean mailWaits() {
        return mailWaits;
    }

    /** The absolute address of a path that begins with a slash. Unless it is known, it works only on the server itself. */
    public String of(String path) {
        return base + path;
    }

    /**
     * For the response to the current request, whose reader knows best how she reached Hito. Never mail or store the result,
     * because a request can claim any host.
     */
    public String forResponse(String path) {
        return known || RequestContextHolder.getRequestAttributes() == null
                ? of(path)
                : ServletUriComponentsBuilder.fromCurrentContextPath().toUriString() + path;
    }
}
