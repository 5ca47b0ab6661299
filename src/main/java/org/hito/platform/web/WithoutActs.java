package org.hito.platform.web;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.context.ITemplateContext;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.engine.ITemplateHandler;
import org.thymeleaf.model.AbstractModelVisitor;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IComment;
import org.thymeleaf.model.IModelFactory;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IStandaloneElementTag;
import org.thymeleaf.model.ITemplateEnd;
import org.thymeleaf.model.ITemplateEvent;
import org.thymeleaf.model.IText;

/**
 * Leaves out of a page of the past what nobody does there: forms that send something, links to such forms, and what then has nothing left
 * but its heading. A form around a list or a table loses its fields and buttons alone. Made by the template engine for every page.
 */
public class WithoutActs extends AbstractTemplateHandler {

    private static final Set<String> FIELDS =
            Set.of("button", "input", "select", "textarea", "datalist", "output", "progress");
    private static final Set<String> LISTS = Set.of("ul", "ol", "dl", "table");
    private static final Set<String> HEADINGS =
            Set.of("h2", "h3", "h4", "summary", "legend", "caption", "thead", "script", "template");
    private static final Set<String> PICTURES = Set.of("img", "figure", "canvas", "iframe", "object");
    private static final Pattern BEHIND_PATH = Pattern.compile("[?#].*");
    private static final List<String> LEADING = List.of("href", "hx-get");

    /** What makes no sense without what it held. */
    private static final Set<String> FRAMES =
            Set.of("section", "div", "details", "p", "li", "ul", "ol", "nav", "aside");

    private final Deque<Part> open = new ArrayDeque<>();
    private boolean past;

    @Override
    public void setContext(ITemplateContext context) {
        super.setContext(context);
        past = PastMoment.read() != null;
    }

    @Override
    public void handleOpenElement(IOpenElementTag tag) {
        if (past) {
            open.push(new Part(tag, open.peek()));
        } else {
            super.handleOpenElement(tag);
        }
    }

    @Override
    public void handleStandaloneElement(IStandaloneElementTag tag) {
        Part around = open.peek();
        if (around == null) {
            super.handleStandaloneElement(tag);
        } else if (!(around.sends && FIELDS.contains(tag.getElementCompleteName()))) {
            around.events.add(tag);
            around.says |= PICTURES.contains(tag.getElementCompleteName());
        }
    }

    @Override
    public void handleText(IText text) {
        Part around = open.peek();
        if (around == null) {
            super.handleText(text);
        } else {
            around.events.add(text);
            around.says |= !text.getText().isBlank();
        }
    }

    @Override
    public void handleComment(IComment comment) {
        write(comment);
    }

    @Override
    public void handleCloseElement(ICloseElementTag tag) {
        if (open.stream().noneMatch(it -> it.name.equals(tag.getElementCompleteName()))) {
            write(tag);
            return;
        }
        while (!open.element().name.equals(tag.getElementCompleteName())) {
            end(open.pop(), null);
        }
        end(open.pop(), tag);
    }

    @Override
    public void handleTemplateEnd(ITemplateEnd end) {
        while (!open.isEmpty()) {
            end(open.pop(), null);
        }
        super.handleTemplateEnd(end);
    }

    /** @param close null where the page leaves it out */
    private void end(Part part, @Nullable ICloseElementTag close) {
        Part around = open.peek();
        if (part.isGone()) {
            if (around != null) {
                around.lost = true;
            }
            return;
        }
        IModelFactory factory = getContext().getModelFactory();
        boolean read = part.isForm();
        write(read ? factory.createOpenElementTag("div") : part.tag);
        if (around == null) {
            part.events.forEach(this::write);
        } else {
            around.events.addAll(part.events);
        }
        if (close != null) {
            write(read ? factory.createCloseElementTag("div") : close);
        }
        if (around != null) {
            around.take(part);
        }
    }

    private void write(ITemplateEvent event) {
        Part around = open.peek();
        if (around == null) {
            event.accept(new Written(getNext()));
        } else {
            around.events.add(event);
        }
    }

    /** An element and what is left in it. */
    private static final class Part {

        private final IOpenElementTag tag;
        private final String name;
        private final List<ITemplateEvent> events = new ArrayList<>();

        /** It is within a form that sends something, or is one. */
        private final boolean sends;

        private boolean lost;
        private boolean says;
        private boolean lists;

        Part(IOpenElementTag tag, @Nullable Part around) {
            this.tag = tag;
            name = tag.getElementCompleteName();
            sends = around != null && around.sends || isForm();
        }

        private boolean isForm() {
            return name.equals("form")
                    && "post".equalsIgnoreCase(tag.getAttributeValue("method"))
                    && !"/sign-out".equals(tag.getAttributeValue("action"));
        }

        private boolean isGone() {
            return isForm() && !lists
                    || sends && FIELDS.contains(name)
                    || name.equals("button") && tag.hasAttribute("form")
                    || LEADING.stream().anyMatch(this::leadsToAct)
                    || lost && FRAMES.contains(name) && !(name.equals("details") ? lists && !looks("act") : says);
        }

        private boolean leadsToAct(String link) {
            String path = tag.getAttributeValue(link);
            return path != null && OnRecord.isAct(BEHIND_PATH.matcher(path).replaceFirst(""));
        }

        private void take(Part part) {
            lost |= part.lost;
            says |= part.says && !HEADINGS.contains(part.name) && !part.looks("form-hint") || part.isPicture();
            // forms that are made from their description have lists of their own: of mistakes and of what may be chosen
            lists |= part.lists || part.says && LISTS.contains(part.name) && !part.looks("hf-");
        }

        private boolean isPicture() {
            return PICTURES.contains(name)
                    || tag.hasAttribute("data-model-url")
                    || "img".equals(tag.getAttributeValue("role"));
        }

        private boolean looks(String kind) {
            String looks = tag.getAttributeValue("class");
            return looks != null && Arrays.stream(looks.split(" ")).anyMatch(it -> it.startsWith(kind));
        }
    }

    /** Hands on what was held back. */
    private static final class Written extends AbstractModelVisitor {

        private final ITemplateHandler next;

        Written(ITemplateHandler next) {
            this.next = next;
        }

        @Override
        public void visit(IComment comment) {
            next.handleComment(comment);
        }

        @Override
        public void visit(IText text) {
            next.handleText(text);
        }

        @Override
        public void visit(IStandaloneElementTag tag) {
            next.handleStandaloneElement(tag);
        }

        @Override
        public void visit(IOpenElementTag tag) {
            next.handleOpenElement(tag);
        }

        @Override
        public void visit(ICloseElementTag tag) {
            next.handleCloseElement(tag);
        }
    }
}
