package org.hito.dashboard.help;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.layout.HelpLinks;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.PathMatcher;

/** Finds the topic of a page in the table {@code help-routes.txt}. */
@Component
class HelpRoutes implements HelpLinks {

    record Target(Guide guide, String topic) {

        static Target parse(String name) {
            String[] parts = name.split("/", 2);
            return new Target(Guide.ofSlug(parts[0]), parts[1]);
        }
    }

    record Route(String pattern, List<Target> targets) {

        static Route parse(String line) {
            String[] words = line.split(" +");
            return new Route(
                    words[0], Stream.of(words).skip(1).map(Target::parse).toList());
        }

        String urlFor(List<String> roles) {
            Target target = targets.stream()
                    .filter(it -> it.guide().isFor(roles))
                    .findFirst()
                    .orElse(targets.getFirst());
            return target.guide().path(target.topic());
        }
    }

    private final PathMatcher matcher = new AntPathMatcher();
    private final List<Route> routes;

    HelpRoutes() throws IOException {
        routes = new ClassPathResource("help-routes.txt")
                .getContentAsString(UTF_8)
                .lines()
                .filter(it -> it.startsWith("/"))
                .map(Route::parse)
                .toList();
    }

    @Override
    public Optional<String> topicOf(String path, List<String> roles) {
        return routes.stream()
                .filter(it -> matcher.match(it.pattern(), path))
                .findFirst()
                .map(it -> it.urlFor(roles));
    }

    List<Route> routes() {
        return routes;
    }
}
