package org.hito.command.refused;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.context.ITemplateContext;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IStandaloneElementTag;
import org.thymeleaf.model.ITemplateEvent;
import org.thymeleaf.model.IText;

/**
 * A Thymeleaf post-processor. After a refusal it holds back the page's {@code main} element, until {@link RefusedPage} has put
 * the input into it. Every other page passes through.
 */
public class RefusedFormRewriter extends AbstractTemplateHandler {

    private static final String MAIN = "main";

    private @Nullable PostedForm refused;

    /** Null outside the {@code main} element. */
    private @Nullable List<ITemplateEvent> held;

    @Override
    public void setContext(ITemplateContext context) {
        super.setContext(context);
        if (context.getVariable(PostedFormInterceptor.REDISPLAYED) instanceof PostedForm redisplayed) {
            refused = redisplayed;
        } else if (context.getVariable(PostedFormInterceptor.REDIRECTED) instanceof PostedForm redirected) {
            refused = redirected;
        }
    }

    @Override
    public void handleOpenElement(IOpenElementTag tag) {
        if (refused != null && tag.getElementCompleteName().equals(MAIN)) {
            held = new ArrayList<>();
        }
        accept(tag);
    }

    @Override
    public void handleCloseElement(ICloseElementTag tag) {
        if (refused != null && held != null && tag.getElementCompleteName().equals(MAIN)) {
            new RefusedPage(held, refused, getContext()).restored().forEach(this::write);
            held = null;
        }
        accept(tag);
    }

    @Override
    public void handleStandaloneElement(IStandaloneElementTag tag) {
        accept(tag);
    }

    @Override
    public void handleText(IText text) {
        accept(text);
    }

    private void accept(ITemplateEvent event) {
        if (held == null) {
            write(event);
        } else {
            held.add(event);
        }
    }

    private void write(ITemplateEvent event) {
        if (event instanceof IText text) {
            super.handleText(text);
        } else if (event instanceof IOpenElementTag open) {
            super.handleOpenElement(open);
        } else if (event instanceof ICloseElementTag close) {
            super.handleCloseElement(close);
        } else {
            super.handleStandaloneElement((IStandaloneElementTag) event);
        }
    }
}
