package org.hito.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the Markdown in a form's text blocks into pieces that a template can render with escaping. It supports
 * paragraphs, {@code **bold**}, italics, code, links, lists and headings (shown as bold paragraphs).
 */
public final class Markdown {
    private static final Pattern OUTSIDE =
            Pattern.compile("(?m)]\\((?!https?://|mailto:)|!\\[[^\\]]*]\\(|<[A-Za-z/!]|^```|^> |^\\|");
    private static final Pattern INLINE = Pattern.compile("`(?<code>[^`]+)`"
            + "|\\[(?<label>[^\\[\\]]+)]\\((?<url>(?:https?://|mailto:)[^\\s)]+)\\)"
            + "|(?<![\\p{L}\\d*_])(?<mark>[*_])(?<italic>[^*_\\s][^*_]*)(?<!\\s)\\k<mark>(?![\\p{L}\\d*_])");
    private static final Pattern HEADING = Pattern.compile("(?m)^\\h*#{1,6}\\h+(.*)$");
    private static final Pattern BULLET = Pattern.compile("[-*] +(.*)");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,3}[.)] +(.*)");

    private Markdown() {}

    /** A run of text with one style. */
    public record Span(String text, boolean bold, Style style, String url) {

        public enum Style {
            PLAIN,
            ITALIC,
            CODE,
            LINK
        }

        Span(String text, boolean bold) {
            this(text, bold, Style.PLAIN, "");
        }
    }

    /** A paragraph (one line) or a list (one line per item). */
    public record Block(Kind kind, List<List<Span>> lines) {
        /** How a block is displayed. */
        public enum Kind {
            PARAGRAPH,
            BULLETS,
            NUMBERS
        }
    }

    static Optional<SchemaErrorMessage> problem(String text) {
        if (text.isBlank()) {
            return Optional.of(SchemaErrorMessage.of("text-empty"));
        }
        return OUTSIDE.matcher(text).find() ? Optional.of(SchemaErrorMessage.of("markdown")) : Optional.empty();
    }

    public static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        String marked = HEADING.matcher(text)
                .replaceAll(it -> Matcher.quoteReplacement(
                        "\n\n**" + it.group(1).replace("**", "").strip() + "**\n\n"));
        for (String part : marked.strip().split("\\R\\s*\\R")) {
            List<String> lines = new ArrayList<>();
            Block.Kind kind = Block.Kind.PARAGRAPH;
            for (String line : part.strip().split("\\R")) {
                String content = line.strip();
                var bullet = BULLET.matcher(content);
                var number = NUMBER.matcher(content);
                Block.Kind here = bullet.matches()
                        ? Block.Kind.BULLETS
                        : number.matches() ? Block.Kind.NUMBERS : Block.Kind.PARAGRAPH;
                if (here == Block.Kind.PARAGRAPH && !lines.isEmpty()) {
                    lines.set(lines.size() - 1, lines.getLast() + " " + content);
                    continue;
                }
                if (here != kind && !lines.isEmpty()) {
                    blocks.add(block(kind, lines));
                    lines = new ArrayList<>();
                }
                kind = here;
                lines.add(
                        here == Block.Kind.BULLETS
                                ? bullet.group(1)
                                : here == Block.Kind.NUMBERS ? number.group(1) : content);
            }
            blocks.add(block(kind, lines));
        }
        return blocks;
    }

    private static Block block(Block.Kind kind, List<String> lines) {
        return new Block(kind, lines.stream().map(Markdown::spans).toList());
    }

    private static List<Span> spans(String line) {
        List<Span> spans = new ArrayList<>();
        String[] parts = line.split("\\*\\*", -1);
        for (int i = 0; i < parts.length; i++) {
            boolean closed = i % 2 == 0 || i < parts.length - 1;
            if (!parts[i].isEmpty() || !closed) {
                spans.addAll(inline(closed ? parts[i] : "**" + parts[i], i % 2 == 1 && closed));
            }
        }
        return spans;
    }

    private static List<Span> inline(String text, boolean bold) {
        List<Span> spans = new ArrayList<>();
        Matcher mark = INLINE.matcher(text);
        int from = 0;
        while (mark.find()) {
            spans.add(new Span(text.substring(from, mark.start()), bold));
            if (mark.group("code") != null) {
                spans.add(new Span(mark.group("code"), bold, Span.Style.CODE, ""));
            } else if (mark.group("url") != null) {
                spans.add(new Span(mark.group("label"), bold, Span.Style.LINK, mark.group("url")));
            } else {
                spans.add(new Span(mark.group("italic"), bold, Span.Style.ITALIC, ""));
            }
            from = mark.end();
        }
        spans.add(new Span(text.substring(from), bold));
        spans.removeIf(it -> it.text().isEmpty());
        return spans;
    }
}
