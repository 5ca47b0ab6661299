package org.hito.identity.community.web;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.hito.identity.community.Logos;
import org.hito.platform.community.Colour;
import org.hito.platform.past.Timeless;
import org.hito.platform.problem.NotFound;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Serves the community's colour stylesheet and logo publicly. The content of a URL never changes. */
@Controller
@RequestMapping("/public/look")
class BrandingFiles {

    private static final CacheControl FOR_GOOD =
            CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable();

    private final Logos logos;

    BrandingFiles(Logos logos) {
        this.logos = logos;
    }

    /** The variables of {@code base.css} and {@code public.css} that depend on the brand colour. If they change, raise {@code ?v=} in the links. */
    @Timeless
    @GetMapping("/{colour}.css")
    ResponseEntity<byte[]> colour(@PathVariable String colour) {
        Colour chosen = Colour.read("#" + colour).orElseThrow(() -> new NotFound("problem.not-found"));
        Colour light = chosen.onLight();
        Colour dark = chosen.onDark();
        String style = ":root,.editor-canvas{"
                + both("brand", light, dark)
                + both("brand-strong", light.stronger(false), dark.stronger(true))
                + both("brand-soft", light.softOnLight(), dark.softOnDark())
                + both("on-brand", Colour.WHITE, dark.textColour())
                + both("deep", chosen.deep(), chosen.deep().stronger(false))
                + "}\n";
        return file(new MediaType("text", "css", StandardCharsets.UTF_8), style.getBytes(StandardCharsets.UTF_8));
    }

    /** What the build makes of {@code light-dark()}, which older phones do not know. The page's main sheet sets the two switches. */
    private static String both(String name, Colour light, Colour dark) {
        return "--%s:var(--lightningcss-light,%s)var(--lightningcss-dark,%s);".formatted(name, light.hex(), dark.hex());
    }

    @Timeless
    @GetMapping("/{logo}.png")
    ResponseEntity<byte[]> logo(@PathVariable String logo) {
        return file(
                MediaType.IMAGE_PNG, logos.find(logo + ".png").orElseThrow(() -> new NotFound("problem.not-found")));
    }

    private static ResponseEntity<byte[]> file(MediaType type, byte[] content) {
        return ResponseEntity.ok().cacheControl(FOR_GOOD).contentType(type).body(content);
    }
}
