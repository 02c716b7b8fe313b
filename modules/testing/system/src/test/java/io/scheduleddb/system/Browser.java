package io.scheduleddb.system;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/// Drives Chromium like a user would, finding elements by their visible text or label.
final class Browser implements AutoCloseable {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(20);

  private static final int PHONE_WIDTH = 375;

  /// Matches a clickable element whose text or accessible name is `%s`.
  private static final String BUTTON =
      "//*[self::button or self::a or self::label or self::input]"
          + "[normalize-space(.)=\"%1$s\" or @aria-label=\"%1$s\"][not(@aria-disabled='true')]";

  /// Matches an input whose label starts with `%s`.
  private static final String FIELD =
      "//*[self::input or self::textarea or self::select][@aria-label=\"%1$s\"]"
          + " | //*[@id=//label[starts-with(normalize-space(.),\"%1$s\")]/@for]"
          + " | //label[starts-with(normalize-space(.),\"%1$s\")]//*[self::input or self::textarea]";

  private final String url;
  private final ChromeDriver driver;

  /// Starts a browser for the node at `url`.
  Browser(String url) {
    requireInstalled();
    this.url = url;
    ChromeOptions options = new ChromeOptions();
    options.setBinary(ExternalProgram.CHROMIUM.find().orElseThrow().toFile());
    options.addArguments(
        "--headless=new",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--force-prefers-reduced-motion",
        "--lang=en-US",
        "--window-size=1360,1000");
    if (System.getProperty("user.name").equals("root")) {
      // Chromium doesn't start as root otherwise. Only pages of our own are opened.
      options.addArguments("--no-sandbox");
    }
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.WARNING);
    options.setCapability("goog:loggingPrefs", logs);
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(ExternalProgram.CHROMEDRIVER.find().orElseThrow().toFile())
            .build();
    driver = new ChromeDriver(service, options);
  }

  /// Skips the test if Chromium or its driver is missing.
  static void requireInstalled() {
    Prerequisites.require(ExternalProgram.CHROMIUM, ExternalProgram.CHROMEDRIVER);
  }

  /// Opens a page, such as `jobs?status=failed`.
  Browser open(String page) {
    return load("/ui/#/" + page);
  }

  /// Opens a page of a namespace, using the link format of notifications.
  Browser open(String namespace, String page) {
    return load("/ui?namespace=" + namespace + "#/" + page);
  }

  /// Goes to another page without reloading the dashboard, as a link does.
  Browser go(String page) {
    driver.executeScript("location.hash = arguments[0]", "#/" + page);
    return this;
  }

  /// Adds the fields of a JSON object to the server's responses for a path, or replaces them, until
  /// the dashboard is reloaded.
  Browser overriding(String path, String fields) {
    driver.executeScript(
        """
        const [path, fields] = arguments;
        const original = fetch;
        window.fetch = async (url, init) => {
          const response = await original(url, init);
          return String(url).includes(path)
              ? Response.json({ ...await response.json(), ...JSON.parse(fields) })
              : response;
        };
        """,
        path,
        fields);
    return this;
  }

  private Browser load(String address) {
    driver.get("about:blank");
    driver.get(url + address);
    return this;
  }

  Browser click(String name) throws Exception {
    use(BUTTON.formatted(name), WebElement::click);
    return this;
  }

  /// Clicks in the row of a table that has this text.
  Browser click(String row, String name) throws Exception {
    use("//tr[contains(., \"" + row + "\")]" + BUTTON.formatted(name), WebElement::click);
    return this;
  }

  /// Opens a collapsed section.
  Browser expand(String title) throws Exception {
    use("//summary[starts-with(normalize-space(.),\"" + title + "\")]", WebElement::click);
    return this;
  }

  /// Presses keys in the element that has the focus.
  Browser press(CharSequence... keys) {
    driver.switchTo().activeElement().sendKeys(keys);
    return this;
  }

  /// Clicks a button in the open dialog.
  Browser confirm(String name) throws Exception {
    use("//dialog" + BUTTON.formatted(name), WebElement::click);
    return this;
  }

  /// Replaces a field's text and moves the focus to the next element.
  Browser type(String field, String text) throws Exception {
    use(
        FIELD.formatted(field),
        input -> input.sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.TAB));
    return this;
  }

  /// Submits text in the search box of the Executions or Errors page.
  Browser search(String text) throws Exception {
    use(FIELD.formatted("Search executions"), input -> input.sendKeys(text, Keys.ENTER));
    return this;
  }

  /// Returns the target of a link.
  String href(String name) throws Exception {
    StringBuilder href = new StringBuilder();
    use(BUTTON.formatted(name), link -> href.append(link.getDomAttribute("href")));
    return href.toString();
  }

  /// Sets a field to a value that can't be typed, such as a date and time.
  Browser set(String field, String value) throws Exception {
    String script =
        "arguments[0].value = arguments[1];"
            + "arguments[0].dispatchEvent(new Event('input', {bubbles: true}));";
    use(FIELD.formatted(field), input -> driver.executeScript(script, input, value));
    return this;
  }

  /// Waits until the page shows this text.
  Browser sees(String text) throws Exception {
    await("the page shows " + text, () -> text().contains(text));
    return this;
  }

  /// Waits until the page no longer shows this text.
  Browser stopsSeeing(String text) throws Exception {
    await("the page no longer shows " + text, () -> !text().contains(text));
    return this;
  }

  /// Returns the current value of an input.
  String value(String field) throws Exception {
    StringBuilder value = new StringBuilder();
    use(FIELD.formatted(field), input -> value.append(input.getDomProperty("value")));
    return value.toString();
  }

  /// Returns the text of the code block whose copy button names it `label`.
  String code(String label) throws Exception {
    StringBuilder code = new StringBuilder();
    use(
        "//pre[@data-label=\"" + label + "\"]",
        block -> code.append(block.getDomProperty("textContent")));
    return code.toString();
  }

  /// Runs the body of an asynchronous JavaScript function in the page and returns its result.
  @Nullable Object run(String script) {
    return driver.executeScript("return (async () => {" + script + "})()");
  }

  /// Selects the option of a menu whose label starts with this text.
  Browser select(String field, String option) throws Exception {
    use(
        "(%s)/option[starts-with(normalize-space(.),\"%s\")]"
            .formatted(FIELD.formatted(field), option),
        WebElement::click);
    return this;
  }

  /// Selects a file in the page's file input.
  Browser upload(Path file) throws Exception {
    By input = By.cssSelector("input[type=file]");
    await("the page has a file input", () -> !driver.findElements(input).isEmpty());
    driver.findElement(input).sendKeys(file.toString());
    return this;
  }

  /// Sets the browser's time zone for pages that are opened afterwards.
  Browser inZone(String zone) {
    driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    return this;
  }

  /// Narrows the page to the width of a phone, or restores the width of the window.
  Browser asPhone(boolean isPhone) {
    int width = isPhone ? PHONE_WIDTH : 0;
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 0, "deviceScaleFactor", 0, "mobile", false));
    return this;
  }

  /// Returns the buttons, links and inputs that are cut off at the side of the page.
  List<?> controlsOutsideThePage() {
    return (List<?>)
        Objects.requireNonNull(
            run(
                """
                return [...document.querySelectorAll('main :is(a, button, input, select)')]
                    .filter(each => !each.closest('svg') && each.checkVisibility())
                    .filter(each => each.getBoundingClientRect().right > innerWidth)
                    .map(each => each.outerHTML);
                """));
  }

  private void await(String description, Await.Condition<Exception> condition) throws Exception {
    Await.within(WAIT_TIMEOUT).until(description, () -> holds(condition), this::text);
  }

  private static boolean holds(Await.Condition<Exception> condition) throws Exception {
    try {
      return condition.holds();
    } catch (StaleElementReferenceException replaced) {
      return false;
    }
  }

  boolean has(String button) {
    return findUsable(BUTTON.formatted(button)).isPresent();
  }

  String text() {
    return String.valueOf(driver.executeScript("return document.body?.innerText"))
        .replace('\t', ' ');
  }

  /// Returns the first visible and enabled element. One script is much faster than asking the
  /// driver about each element.
  private Optional<WebElement> findUsable(String path) {
    String script =
        """
        const found = document.evaluate(arguments[0], document, null, XPathResult.ORDERED_NODE_ITERATOR_TYPE);
        for (let each; each = found.iterateNext(); ) {
          if (!each.disabled && (each.closest('select') ?? each).checkVisibility()) return each;
        }
        """;
    return Optional.ofNullable((WebElement) driver.executeScript(script, path));
  }

  /// Waits for an element and uses it, retrying if the page replaces it in between.
  private void use(String path, Consumer<WebElement> action) throws Exception {
    await(
        "the page has a usable " + path,
        () -> {
          Optional<WebElement> shown = findUsable(path);
          try {
            shown.ifPresent(action);
          } catch (ElementClickInterceptedException covered) {
            // The driver scrolls an element only to the edge, where a form's footer covers it.
            driver.executeScript(
                "arguments[0].scrollIntoView({block: 'center'})", shown.orElseThrow());
            return false;
          }
          return shown.isPresent();
        });
  }

  /// Returns the accessibility violations that axe finds on the page.
  List<?> accessibilityViolations() throws IOException {
    if (Boolean.TRUE.equals(driver.executeScript("return !window.axe"))) {
      try (InputStream axe = Browser.class.getResourceAsStream("/axe.min.js")) {
        byte[] script = Objects.requireNonNull(axe, "axe.min.js").readAllBytes();
        driver.executeScript(new String(script, StandardCharsets.UTF_8));
      }
    }
    Object found =
        driver.executeAsyncScript(
            "const done = arguments[arguments.length - 1];"
                + "axe.run().then(found => done(found.violations.flatMap(each => each.nodes"
                + ".map(node => each.id + ': ' + node.html.slice(0, 200)))));");
    return (List<?>) Objects.requireNonNull(found);
  }

  /// Returns the warnings and errors in the browser's console.
  List<String> consoleErrors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(Object::toString)
        .filter(entry -> !entry.contains("favicon"))
        .toList();
  }

  Browser theme(String scheme) {
    driver.executeScript("document.documentElement.dataset.theme = arguments[0]", scheme);
    return this;
  }

  @Override
  public void close() {
    driver.quit();
  }
}
