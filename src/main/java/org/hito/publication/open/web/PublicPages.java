package org.hito.publication.open.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.publication.open.OwnCommunity;
import org.hito.publication.open.PublicCommunity;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PageVersions;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Serves the public pages, which need no sign-in. It creates no session and sets no cookie, so all visitors get the same
 * response.
 */
@Controller
@RequestMapping("/public")
class PublicPages {

    /** Long enough to absorb many readers at once, and short enough that a withdrawn page disappears soon. */
    private static final CacheControl SHORTLY =
            CacheControl.maxAge(Duration.ofMinutes(1)).cachePublic().mustRevalidate();

    private final OwnCommunity community;
    private final PageVersions pageVersions;

    PublicPages(OwnCommunity community, PageVersions pageVersions) {
        this.community = community;
        this.pageVersions = pageVersions;
    }

    /** Links repeat the language parameter, because there is no cookie to remember it. */
    @ModelAttribute("spoken")
    String spoken(@RequestParam(required = false) @Nullable String lang) {
        return "es".equals(lang) || "en".equals(lang) ? "?lang=" + lang : "";
    }

    @GetMapping
    String community(@RequestParam(required = false) @Nullable String from, Model model, HttpServletResponse response) {
        cached(response);
        PublicCommunity all = community.now();
        model.addAttribute("community", all);
        model.addAttribute(
                "sheet",
                PublicInitiativeSlice.of(
                        all, Optional.ofNullable(from).flatMap(Ids::find).orElse(null), PageLimit.DEFAULT));
        return "publication/community";
    }

    @GetMapping("/initiatives/{id}")
    String initiative(@PathVariable String id, Model model, HttpServletResponse response) {
        Optional<PageVersion> found = Ids.find(id).flatMap(this::published);
        if (found.isEmpty()) {
            response.setStatus(HttpStatus.NOT_FOUND.value());
            return "publication/missing";
        }
        cached(response);
        model.addAttribute("version", found.get());
        return "publication/initiative";
    }

    private Optional<PageVersion> published(UUID initiative) {
        return pageVersions.published(initiative);
    }

    @GetMapping("/community.json")
    ResponseEntity<PublicCommunity> data() {
        return ResponseEntity.ok()
                .cacheControl(SHORTLY)
                .contentType(MediaType.APPLICATION_JSON)
                .body(community.now());
    }

    /** Serves the JSON Schema, identical to the one in the documentation. */
    @GetMapping("/community.schema.json")
    ResponseEntity<Resource> schema() {
        return ResponseEntity.ok()
                .cacheControl(SHORTLY)
                .contentType(MediaType.parseMediaType("application/schema+json"))
                .body(new ClassPathResource("publication/community.schema.json"));
    }

    private static void cached(HttpServletResponse response) {
        response.setHeader(HttpHeaders.CACHE_CONTROL, SHORTLY.getHeaderValue());
        response.addHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE);
    }
}
