package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.JSHandle;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs Deque's accessibility rules on the current page, if it has content that has not yet passed at this screen width; most
 * pages share their components. {@link AxeBuilder} supplies the script but does not run it: it injects the script twice per
 * page, opens a blank page to sum up and transfers all passed results, which triples the work for single-frame pages.
 */
class Axe {

    /** More than this many of about ninety rules must run. The rules for whole pages do not run everywhere. */
    private static final int MOST_RULES = 50;

    private static final List<String> TAGS =
            List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice");

    private static final String SCRIPT = script();

    /** Some rules apply only to the page as a whole. */
    private static final String RUN = """
            async (kinds, [tags, fresh]) => {
              const places = [...new Set(fresh.map(kind => kinds.get(kind)))];
              const where = places.includes(document.documentElement) ? document : { include: places };
              const found = await axe.run(where, { runOnly: tags, resultTypes: ['violations'] });
              return [found.passes.length + found.inapplicable.length,
                found.violations.map(rule => rule.id + ': ' + rule.nodes[0].html)];
            }
            """;

    /**
     * Lists the features of a visible page that the rules examine, each with its first occurrence. For a meaningful element:
     * its type, its container, the source of its name, and its behavioural attributes. For text: its colours and whether it
     * is large. For a control: whether it is too small to tap. Also which elements scroll. For the page: its language and
     * title, duplicate ids, heading order, landmarks with the same name, and content outside landmarks.
     */
    private static final String KINDS = """
            () => {
              const works = /^(lang|scope|tabindex|autocomplete|headers|aria-(?!label|describedby|controls|owns|hidden))/;
              const points = /^(for|headers|aria-(labelledby|describedby|controls|owns|activedescendant))$/;
              const names = ['aria-label', 'aria-labelledby', 'alt', 'title', 'placeholder', 'href'];
              const plain = /^(div|span|p|strong|em|b|i|small|time|code|pre|br|hr|svg|article|figure|details|noscript)$/;
              const landmark = 'nav,aside,main,header,footer,form[aria-label],section[aria-label],section[aria-labelledby],'
                + '[role=search],[role=region],[role=navigation],[role=banner],[role=alert],[role=dialog],dialog';
              const pressed = 'a,button,input,select,textarea,summary,[tabindex],[role=button]';
              const ofParts = 'ul,ol,dl,table,thead,tbody,tfoot,tr,select,menu,[role=list],[role=group],[role=radiogroup]';
              const all = [...document.querySelectorAll('[id]')].map(it => it.id);
              const ids = new Set(all);
              const words = it => (it.getAttribute('aria-label')
                ?? document.getElementById(it.getAttribute('aria-labelledby'))?.textContent ?? '').trim();
              const what = it => [it.localName, it.getAttribute('role'), it.getAttribute('type')].filter(told => told).join('.');
              const hasText = it => [...it.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim());
              const ground = (own, below) => own.backgroundImage !== 'none' ? below + own.backgroundImage
                : own.backgroundColor === 'rgba(0, 0, 0, 0)' ? below
                : own.backgroundColor.startsWith('rgba') ? below + own.backgroundColor : own.backgroundColor;
              const isLarge = own => parseFloat(own.fontSize) >= (own.fontWeight >= 700 ? 18.66 : 24);
              const kinds = new Map(), page = document.documentElement;
              const tell = (where, ...told) => kinds.has(told.join(' ')) || kinds.set(told.join(' '), where);
              all.filter((id, at) => all.indexOf(id) < at).forEach(id => tell(page, 'twice', id));
              tell(page, 'page', page.lang, !!document.title, document.querySelectorAll('main').length, !!document.querySelector('h1'));
              const means = (it, way) => {
                const whole = it.parentElement?.matches(ofParts) ? it.parentElement : null, parent = whole ? what(whole) : '';
                if (plain.test(it.localName) && !it.hasAttribute('role') && !parent) return;
                tell(it.closest('table') ?? whole ?? it, parent, '>', what(it), way.hidden, way.pressed, it.matches(landmark) ? way.landmarks : !!way.landmarks,
                  names.filter(name => it.getAttribute(name)?.trim()), it.labels?.length, !!it.textContent.trim());
              };
              const press = (it, own) => {
                const { width, height } = it.getBoundingClientRect();
                if (width < 24 || height < 24) tell(it, 'small', it.className, 'in', it.parentElement.className);
                if (it.localName === 'a' && hasText(it.parentElement)) {
                  tell(it, 'link', own.textDecorationLine, own.color, getComputedStyle(it.parentElement).color);
                }
              };
              const walk = (it, way, below) => {
                const own = getComputedStyle(it), paint = ground(own, below);
                if (it.checkVisibility({ visibilityProperty: true })) {
                  means(it, way);
                  for (const { name, value } of it.attributes) {
                    if (works.test(name)) tell(it, what(it), name, value);
                    if (points.test(name) && !value.split(/ +/).every(id => ids.has(id))) tell(it, what(it), name, 'lost');
                  }
                  if (hasText(it) && !way.landmarks && !it.matches(landmark)) tell(page, 'outside', what(it), it.className);
                  if (hasText(it) || it.matches('input,select,textarea')) {
                    tell(it, 'text', own.color, paint, own.opacity, own.textShadow, isLarge(own));
                  }
                  if (it.matches(pressed)) press(it, own);
                  if (/auto|scroll/.test(own.overflow) && (it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight)) {
                    tell(it, 'scrolls', it.className, it.tabIndex);
                  }
                }
                const inside = {
                  hidden: way.hidden || it.ariaHidden === 'true',
                  pressed: way.pressed || it.matches(pressed),
                  landmarks: way.landmarks + (it.matches(landmark) ? ' ' + it.localName : ''),
                };
                if (it.localName !== 'svg') for (const child of it.children) walk(child, inside, paint);
              };
              walk(document.documentElement, { hidden: false, pressed: false, landmarks: '' }, 'rgb(255, 255, 255)');
              const headings = [...document.querySelectorAll('h1,h2,h3,h4,h5,h6')].filter(it => it.checkVisibility());
              headings.forEach((it, at) => tell(page, headings[at - 1]?.localName, 'before', it.localName));
              const marks = [...document.querySelectorAll(landmark)]
                .filter(it => it.checkVisibility()).map(it => what(it) + ' ' + words(it));
              marks.filter((it, at) => marks.indexOf(it) < at).forEach(it => tell(page, 'again', it));
              return kinds;
            }
            """;

    /** The features that have already passed, by screen width, because the width determines the layout. */
    private static final Map<Integer, Set<Object>> PASSED = new HashMap<>();

    private Axe() {}

    /** Returns the page's violations, each as its rule and first location. */
    static List<?> violations(Page page, int width) {
        assertThat(page.frames()).as("frames of " + page.url()).hasSize(1);
        JSHandle kinds = page.evaluateHandle(KINDS);
        List<Object> fresh = new ArrayList<>((List<?>) kinds.evaluate("kinds => [...kinds.keys()]"));
        Set<Object> passed = PASSED.computeIfAbsent(width, it -> new HashSet<>());
        fresh.removeAll(passed);
        if (fresh.isEmpty()) {
            return List.of();
        }
        if (page.evaluate("typeof axe").equals("undefined")) {
            page.evaluate(SCRIPT);
        }
        List<?> answer = (List<?>) kinds.evaluate(RUN, List.of(TAGS, fresh));
        assertThat((Integer) answer.get(0)).as("rules that were kept").isGreaterThan(MOST_RULES);
        List<?> violations = (List<?>) answer.get(1);
        if (violations.isEmpty()) {
            passed.addAll(fresh);
        }
        return violations;
    }

    private static String script() {
        try (InputStream script = AxeBuilder.class.getResourceAsStream("/axe.min.js")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
