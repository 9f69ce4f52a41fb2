"""The parent package of `xml.etree.ElementTree`."""
