package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the links of all Markdown files, the index of the manual, and the labels that the manual and the help quote. */
public class ManualTest {

    private static final Path MANUAL = Path.of("src/docs");
    private static final Path DECISIONS = MANUAL.resolve("adr");
    private static final Path HELP = Path.of("src/main/resources/i18n/help");
    private static final String INDEX = "README.md";

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]+`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern EXTERNAL = Pattern.compile("[a-z]+:.*");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern ITALICS = Pattern.compile("(?<![*\\w\\\\])\\*(?!\\s)([^*|]+)(?<!\\s)\\*(?![*\\w])");
    private static final Pattern MENU_SEPARATOR = Pattern.compile("\\s[›→>]\\s");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^{}]*}|…");
    private static final Pattern MODEL_LABEL = Pattern.compile("(?: name=|\"label\": *)\"([^\"]+)\"");

    private record Link(Path file, String anchor) {}

    @Test
    void everyRelativeLinkLeadsToAFileAndHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : markdownFiles()) {
            for (Link link : links(page)) {
                if (!Files.exists(link.file())) {
                    broken.add("%s: no file %s".formatted(page, link.file()));
                } else if (!link.anchor().isEmpty()
                        && !anchors(Files.readString(link.file())).contains(link.anchor())) {
                    broken.add("%s: no heading #%s in %s".formatted(page, link.anchor(), link.file()));
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageIsListedInTheIndex() throws IOException {
        List<Path> listed = new ArrayList<>(List.of(MANUAL.resolve(INDEX)));
        links(MANUAL.resolve(INDEX)).forEach(link -> listed.add(link.file()));
        links(DECISIONS.resolve(INDEX)).stream()
                .map(Link::file)
                .filter(file -> file.startsWith(DECISIONS))
                .forEach(listed::add);

        assertThat(files(MANUAL, ".md")).isNotEmpty().isSubsetOf(listed);
    }

    @Test
    void everyLabelInItalicsIsATextInThePagesLanguage() throws IOException {
        Set<String> english = bundleTexts(true);
        Set<String> spanish = spanishTexts();
        List<String> unknown = new ArrayList<>();
        for (Path page : markdownFiles()) {
            Set<String> texts = isSpanish(page) ? spanish : english;
            labels(Files.readString(page)).stream()
                    .filter(label -> !texts.contains(label))
                    .forEach(label -> unknown.add(page + ": " + label));
        }

        assertThat(unknown)
                .as("italics are for Hito's own labels; use bold for a defined term, and quotes for anything else")
                .isEmpty();
    }

    @Test
    void labelsAreReadFromMenuPathsButNotFromCodeOrBoldText() {
        String page = "Open *History › Process\ndiagram*, not **this** or `a *b* c`.\n```\n*d*\n```\n*Due on …*";

        assertThat(labels(page)).containsExactly("History", "Process diagram", "Due on");
        assertThat(normalised("Export measurements ({0})")).isEqualTo("Export measurements");
    }

    @Test
    void anchorsFollowTheRulesOfGitHub() {
        String page = "# 1. Set up `hito.sh`\n## The council's vote\n## API\n```sh\n# comment\n```\n### API\n";

        assertThat(anchors(page)).containsExactlyInAnyOrder("1-set-up-hitosh", "the-councils-vote", "api", "api-1");
    }

    private static List<Link> links(Path page) throws IOException {
        return LINK.matcher(prose(Files.readString(page)))
                .results()
                .map(match -> match.group(1))
                .filter(target -> !EXTERNAL.matcher(target).matches())
                .map(target -> {
                    String[] parts = target.split("#", 2);
                    Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
                    return new Link(file.normalize(), parts.length == 2 ? parts[1] : "");
                })
                .toList();
    }

    private static Set<String> anchors(String markdown) {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(CODE_BLOCK.matcher(markdown).replaceAll("")).results().forEach(heading -> {
            String anchor = anchor(heading.group(1));
            String unique = anchor;
            for (int repeat = 1; !anchors.add(unique); repeat++) {
                unique = anchor + "-" + repeat;
            }
        });
        return anchors;
    }

    /** The anchor that GitHub gives the first heading with this text. */
    public static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    private static boolean isSpanish(Path page) {
        return page.startsWith(HELP)
                ? !page.toString().endsWith("_en.md")
                : page.toString().endsWith(".es.md");
    }

    private static List<String> labels(String markdown) {
        return ITALICS.matcher(prose(markdown))
                .results()
                .flatMap(match -> MENU_SEPARATOR.splitAsStream(match.group(1)))
                .map(ManualTest::normalised)
                .toList();
    }

    private static String prose(String markdown) {
        return CODE_SPAN.matcher(CODE_BLOCK.matcher(markdown).replaceAll("")).replaceAll("code");
    }

    /** Drops placeholders instead of matching them, or a text such as "Request {0}" would accept too many labels. */
    private static String normalised(String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll("")
                .replaceAll("\\(\\)|“”", "")
                .replaceAll("''|’", "'")
                .replaceAll("\\s+", " ")
                .replaceAll("^ |[ .:]+$", "");
    }

    /** The models and forms are written in Spanish, and only their translations are in bundles. */
    private static Set<String> spanishTexts() throws IOException {
        Set<String> texts = bundleTexts(false);
        List<Path> models = files(Path.of("bpmn"), ".bpmn");
        models.addAll(files(Path.of("forms"), ".form"));
        for (Path model : models) {
            MODEL_LABEL.matcher(Files.readString(model)).results().forEach(it -> texts.add(normalised(it.group(1))));
        }
        return texts;
    }

    private static Set<String> bundleTexts(boolean english) throws IOException {
        Set<String> texts = new HashSet<>();
        for (Path file : files(Path.of("src/main/resources"), ".properties")) {
            if (file.toString().endsWith("_en.properties") != english) {
                continue;
            }
            Properties properties = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            }
            properties.values().forEach(text -> texts.add(normalised(text.toString())));
        }
        return texts;
    }

    private static List<Path> markdownFiles() throws IOException {
        List<Path> pages = files(Path.of("src"), ".md");
        pages.addAll(files(Path.of(".github"), ".md"));
        try (Stream<Path> top = Files.list(Path.of(""))) {
            top.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        assertThat(pages).contains(Path.of(INDEX), MANUAL.resolve(INDEX));
        return pages;
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.endsWith("node_modules") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(suffix)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
