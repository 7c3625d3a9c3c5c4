module flanneld

go 1.27
