package org.hito.platform.layout;

import java.util.List;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;
import org.springframework.web.util.UriComponentsBuilder;
import org.thymeleaf.context.ITemplateContext;
import org.thymeleaf.context.IWebContext;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.IModelFactory;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IProcessableElementTag;
import org.thymeleaf.model.IStandaloneElementTag;
import org.thymeleaf.spring6.context.SpringContextUtils;

/**
 * A Thymeleaf post-processor that adds the context path and the current as-of date to a page's links. The template engine
 * creates one for each page by reflection, so the class must be public.
 */
public class LinkRewriter extends AbstractTemplateHandler {

    private static final List<String> LINKS = List.of(
            "href",
            "src",
            "action",
            "formaction",
            "hx-get",
            "hx-post",
            "data-autosave-url",
            "data-refresh-url",
            "data-model-url",
            "data-viewer");

    private static final List<String> LEADING = List.of("href", "hx-get");

    /** Marks a link that drops the as-of date. */
    private static final String TO_TODAY = "data-today";

    private String prefix = "";

    /** The requested as-of date, as written in the page's URL. */
    private @Nullable String day;

    /** True if the page itself shows current data, and the as-of date applies only to its links. */
    private boolean ofToday;

    @Override
    public void setContext(ITemplateContext context) {
        super.setContext(context);
        prefix = context instanceof IWebContext web
                ? web.getExchange().getRequest().getApplicationPath()
                : "";
        ofToday = AsOfTime.read() == null;
        day = context instanceof IWebContext web
                        && (!ofToday || web.getExchange().getAttributeValue(PageLayout.NOT_SHOWN) != null)
                ? web.getExchange().getRequest().getParameterValue(AsOfPaths.AT)
                : null;
    }

    @Override
    public void handleOpenElement(IOpenElementTag tag) {
        super.handleOpenElement(prefixed(withAsOfDate(tag)));
        if (day != null && isAsOfSearchForm(tag)) {
            super.handleStandaloneElement(hiddenAsOfField(day));
        }
    }

    /** Creates a hidden field with the as-of date. */
    private IStandaloneElementTag hiddenAsOfField(String read) {
        IModelFactory factory = getContext().getModelFactory();
        IStandaloneElementTag field = factory.createStandaloneElementTag("input", "type", "hidden");
        return factory.setAttribute(
                factory.setAttribute(field, "name", AsOfPaths.AT), "value", HtmlUtils.htmlEscape(read, "UTF-8"));
    }

    /** Whether the tag is a search form that should submit the as-of date. */
    private boolean isAsOfSearchForm(IOpenElementTag tag) {
        String path = tag.getAttributeValue("action");
        return (!ofToday || "search".equals(tag.getAttributeValue("role")))
                && tag.getElementCompleteName().equals("form")
                && "get".equalsIgnoreCase(tag.getAttributeValue("method"))
                && !tag.hasAttribute(TO_TODAY)
                && (path == null || dependsOnDate(path));
    }

    @Override
    public void handleStandaloneElement(IStandaloneElementTag tag) {
        super.handleStandaloneElement(prefixed(tag));
    }

    /** Adds the as-of date to a link. */
    private IOpenElementTag withAsOfDate(IOpenElementTag tag) {
        if (day == null) {
            return tag;
        }
        IOpenElementTag written = tag;
        for (String link : LEADING) {
            String path = tag.getAttributeValue(link);
            if (path != null
                    && !tag.hasAttribute(TO_TODAY)
                    && (ofToday ? asOf().isAsOf(withoutQuery(path)) : dependsOnDate(path))) {
                written = getContext().getModelFactory().setAttribute(written, link, onDay(path, day));
            }
        }
        return written;
    }

    private static String onDay(String path, String read) {
        return HtmlUtils.htmlEscape(
                UriComponentsBuilder.fromUriString(HtmlUtils.htmlUnescape(path))
                        .replaceQueryParam(AsOfPaths.AT, read)
                        .build()
                        .toUriString(),
                "UTF-8");
    }

    /** Whether the as-of date matters for this path. A page that can only show current data says so itself. */
    private boolean dependsOnDate(String path) {
        return path.startsWith("?")
                || path.startsWith("/") && !path.startsWith("//") && !asOf().isTimeless(withoutQuery(path));
    }

    /** The template engine creates this handler, so it cannot be injected. */
    private AsOfPaths asOf() {
        return SpringContextUtils.getApplicationContext(getContext()).getBean(AsOfPaths.class);
    }

    private static String withoutQuery(String path) {
        return path.replaceFirst("[?#].*", "");
    }

    private <T extends IProcessableElementTag> T prefixed(T tag) {
        T written = tag;
        if (!prefix.isEmpty()) {
            for (String link : LINKS) {
                String path = written.getAttributeValue(link);
                if (path != null && path.startsWith("/") && !path.startsWith("//")) {
                    written = getContext().getModelFactory().setAttribute(written, link, prefix + path);
                }
            }
        }
        return written;
    }
}
