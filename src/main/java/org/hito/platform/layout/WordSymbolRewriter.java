package org.hito.platform.layout;

import java.util.Set;
import org.hito.platform.print.WordSymbols;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IText;

/**
 * A Thymeleaf post-processor that replaces {@link WordSymbols} in the text of every page. It leaves alone what a form sends
 * back, so that saving changes no stored text. There, the font {@code WordSymbols.ttf} draws them.
 */
public class WordSymbolRewriter extends AbstractTemplateHandler {

    private static final Set<String> UNCHANGED = Set.of("textarea", "script");

    private boolean keepsText;

    @Override
    public void handleOpenElement(IOpenElementTag tag) {
        String name = tag.getElementCompleteName();
        keepsText = UNCHANGED.contains(name) || (name.equals("option") && !tag.hasAttribute("value"));
        super.handleOpenElement(tag);
    }

    @Override
    public void handleCloseElement(ICloseElementTag tag) {
        keepsText = false;
        super.handleCloseElement(tag);
    }

    @Override
    public void handleText(IText text) {
        String written = text.getText();
        String shown = keepsText ? written : WordSymbols.toStandard(written);
        super.handleText(
                shown.equals(written) ? text : getContext().getModelFactory().createText(shown));
    }
}
